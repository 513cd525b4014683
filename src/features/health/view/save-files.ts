/** Saves text and the health chart as files. */

import { saveLocalFileOrShowError } from '#app/shared/view/base/local-files.ts';

const INLINED_STYLE_PROPERTIES = [
  'fill',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'opacity',
  'font-family',
  'font-size',
  'font-weight',
  'text-anchor',
];
const SCALE = 2;
const MARGIN = 16;
const CAPTION_HEIGHT = 28;

export const saveTextAsFile = (name: string, text: string): void =>
  saveLocalFileOrShowError(name, new TextEncoder().encode(text));

/** Saves the chart as a PNG file, with the colours that it has on the screen. */
export async function saveChartAsPng(name: string, caption: string, chart: SVGSVGElement): Promise<void> {
  const copy = chart.cloneNode(true) as SVGSVGElement;
  const copies = copy.querySelectorAll('*');
  chart.querySelectorAll('*').forEach((element, index) => {
    const style = getComputedStyle(element);
    for (const property of INLINED_STYLE_PROPERTIES)
      copies[index]?.setAttribute(property, style.getPropertyValue(property));
  });

  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(new XMLSerializer().serializeToString(copy))}`;
  await image.decode();

  const canvas = new OffscreenCanvas(
    (image.width + 2 * MARGIN) * SCALE,
    (image.height + CAPTION_HEIGHT + 2 * MARGIN) * SCALE,
  );
  const context = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D;
  const { backgroundColor, color, fontFamily } = getComputedStyle(chart);
  context.scale(SCALE, SCALE);
  context.fillStyle = backgroundColor;
  context.fillRect(0, 0, canvas.width, canvas.height);

  context.drawImage(image, MARGIN, MARGIN + CAPTION_HEIGHT);
  context.fillStyle = color;
  context.font = `600 13px ${fontFamily}`;
  context.fillText(caption, MARGIN, MARGIN + 12, image.width);

  saveLocalFileOrShowError(name, new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer()));
}
