/**
 * Divides a rectangle into tiles that are as square as possible (the squarified treemap algorithm of Bruls, Huizing and
 * van Wijk).
 */

export interface TreemapRect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/**
 * @param sizes Positive sizes in descending order.
 * @returns One rectangle for each size, in the same order.
 */
export function layOutTreemap(sizes: readonly number[], bounds: TreemapRect): TreemapRect[] {
  let { x, y, width, height } = bounds;
  const scale = (width * height) / sizes.reduce((sum, size) => sum + size, 0);
  const areas = sizes.map((size) => size * scale);
  const boxes: TreemapRect[] = [];
  while (areas.length > 0) {
    const isVerticalStrip = width >= height;
    const side = isVerticalStrip ? height : width;
    const strip = areas.splice(0, computeStripLength(areas, side));
    const thickness = strip.reduce((sum, area) => sum + area, 0) / side;
    let offset = 0;
    for (const area of strip) {
      const length = area / thickness;
      boxes.push(
        isVerticalStrip
          ? { x, y: y + offset, width: thickness, height: length }
          : { x: x + offset, y, width: length, height: thickness },
      );
      offset += length;
    }
    if (isVerticalStrip) {
      x = x + thickness;
      width = width - thickness;
    } else {
      y = y + thickness;
      height = height - thickness;
    }
  }
  return boxes;
}

/**
 * Returns the number of tiles for the next strip. Tiles are added as long as the strip's worst aspect ratio does not
 * get worse.
 */
function computeStripLength(areas: readonly number[], side: number): number {
  let sum = 0;
  let best = Infinity;
  for (const [at, area] of areas.entries()) {
    sum += area;
    const square = (sum / side) ** 2;
    const worst = Math.max((areas[0] as number) / square, square / area);
    if (worst > best) return at;
    best = worst;
  }
  return areas.length;
}
