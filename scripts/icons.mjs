/**
 * Generates the desktop icons from resources/icon.svg: build/icons (Linux), build/icon.ico (Windows) and
 * build/icon.icns (macOS). They are committed because electron-builder would otherwise download a tool to create them.
 *
 * Run `node scripts/icons.mjs` after the SVG changes. Set CHROMIUM_PATH if Chromium is not at /usr/bin/chromium.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright-core';

const root = join(import.meta.dirname, '..');

/** The sizes that Linux icon themes use, in pixels. */
const THEME_SIZES = [16, 24, 32, 48, 64, 128, 256, 512];
const WINDOWS_SIZES = [16, 24, 32, 48, 64, 128, 256];

/**
 * The icns block types that hold a PNG, with their sizes in pixels. In order, they are 16@2x, 32@2x, 128, 128@2x, 256,
 * 256@2x, 512 and 512@2x.
 * @type {readonly (readonly [string, number])[]}
 */
const MAC_TYPES = [
  ['ic11', 32],
  ['ic12', 64],
  ['ic07', 128],
  ['ic13', 256],
  ['ic08', 256],
  ['ic14', 512],
  ['ic09', 512],
  ['ic10', 1024],
];

/** @typedef {{ png: Buffer, rgba: Buffer }} IconImage */

/** @param {readonly number[]} sizes @returns {Promise<Map<number, IconImage>>} */
async function renderIcon(sizes) {
  const browser = await chromium.launch({
    executablePath: process.env['CHROMIUM_PATH'] ?? '/usr/bin/chromium',
    args: ['--no-sandbox'],
  });
  try {
    const page = await browser.newPage();
    const source = `data:image/svg+xml;base64,${readFileSync(join(root, 'resources', 'icon.svg')).toString('base64')}`;
    /** @type {Map<number, IconImage>} */
    const iconsBySize = new Map();
    for (const size of sizes) {
      const { png, rgba } = await page.evaluate(
        async ({ url, side }) => {
          const image = new Image();
          image.src = url;
          await image.decode();
          const canvas = Object.assign(document.createElement('canvas'), { width: side, height: side });
          const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
          context.drawImage(image, 0, 0, side, side);
          return {
            png: canvas.toDataURL('image/png').split(',')[1] ?? '',
            rgba: [...context.getImageData(0, 0, side, side).data],
          };
        },
        { url: source, side: size },
      );
      iconsBySize.set(size, { png: Buffer.from(png, 'base64'), rgba: Buffer.from(rgba) });
    }
    return iconsBySize;
  } finally {
    await browser.close();
  }
}

/**
 * @param {readonly (readonly [string, Buffer])[]} entries Pairs of block type and PNG data.
 * @returns {Buffer}
 */
function encodeIcns(entries) {
  const blocks = entries.map(([type, png]) => {
    const header = Buffer.alloc(8);
    header.write(type, 'latin1');
    header.writeUInt32BE(png.length + 8, 4);
    return Buffer.concat([header, png]);
  });
  const header = Buffer.alloc(8);
  header.write('icns', 'latin1');
  header.writeUInt32BE(8 + blocks.reduce((sum, { length }) => sum + length, 0), 4);
  return Buffer.concat([header, ...blocks]);
}

/**
 * Encodes a small icon as a bitmap for an ico file, because the installer needs that format. The pixels are in BGRA
 * order, starting with the bottom row. The format requires a 1-bit transparency mask after the pixels. That mask is all
 * zeros, because the alpha channel already provides transparency.
 * @param {number} size
 * @param {Buffer} rgba
 */
function encodeIcoBitmap(size, rgba) {
  const header = Buffer.alloc(40);
  header.writeUInt32LE(40, 0);
  header.writeInt32LE(size, 4);
  header.writeInt32LE(size * 2, 8); // The height is doubled, because it covers both the pixels and the transparency mask.
  header.writeUInt16LE(1, 12);
  header.writeUInt16LE(32, 14);
  const pixels = Buffer.alloc(size * size * 4);
  for (let y = 0; y < size; y++) rgba.copy(pixels, (size - 1 - y) * size * 4, y * size * 4, (y + 1) * size * 4);
  for (let position = 0; position < pixels.length; position += 4) pixels.subarray(position, position + 3).reverse();
  return Buffer.concat([header, pixels, Buffer.alloc(Math.ceil(size / 32) * 4 * size)]);
}

/** @param {readonly (readonly [number, IconImage])[]} entries @returns {Buffer} */
function encodeIco(entries) {
  const images = entries.map(([size, { png, rgba }]) => (size < 256 ? encodeIcoBitmap(size, rgba) : png));
  const header = Buffer.alloc(6 + 16 * entries.length);
  header.writeUInt16LE(1, 2);
  header.writeUInt16LE(entries.length, 4);
  let offset = header.length;
  entries.forEach(([size], index) => {
    const position = 6 + 16 * index;
    const { length } = /** @type {Buffer} */ (images[index]);
    header.writeUInt8(size % 256, position); // A size of 256 is stored as 0.
    header.writeUInt8(size % 256, position + 1);
    header.writeUInt16LE(1, position + 4);
    header.writeUInt16LE(32, position + 6);
    header.writeUInt32LE(length, position + 8);
    header.writeUInt32LE(offset, position + 12);
    offset += length;
  });
  return Buffer.concat([header, ...images]);
}

const iconsBySize = await renderIcon([
  ...new Set([...THEME_SIZES, ...WINDOWS_SIZES, ...MAC_TYPES.map(([, size]) => size)]),
]);
/** @param {number} size */
const iconOf = (size) => /** @type {IconImage} */ (iconsBySize.get(size));
/** @param {string} file @param {Buffer} bytes */
const write = (file, bytes) => writeFileSync(join(root, 'build', file), bytes);

mkdirSync(join(root, 'build', 'icons'), { recursive: true });
for (const size of THEME_SIZES) write(`icons/${size}x${size}.png`, iconOf(size).png);
write('icon.ico', encodeIco(WINDOWS_SIZES.map((size) => [size, iconOf(size)])));
write('icon.icns', encodeIcns(MAC_TYPES.map(([type, size]) => [type, iconOf(size).png])));
