/**
 * Writes the icons of the desktop packages from resources/icon.svg: `node scripts/icons.mjs`, after that picture has changed.
 * In: the picture; a Chromium, named by CHROMIUM_PATH where it is not /usr/bin/chromium. Out: build/icons (Linux),
 * build/icon.ico (Windows), build/icon.icns (macOS).
 * They are kept in the repository, since electron-builder would fetch a program to make them.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright-core';

const root = join(import.meta.dirname, '..');

/** Of Linux's icon themes. */
const THEME_SIZES = [16, 24, 32, 48, 64, 128, 256, 512];
const WINDOWS_SIZES = [16, 24, 32, 48, 64, 128, 256];

/**
 * The types of an icns file that hold a PNG, by its size in pixels: 16@2x, 32@2x, 128, 128@2x, 256, 256@2x, 512, 512@2x.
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

/** @typedef {{ png: Buffer, rgba: Buffer }} Picture */

/** @param {readonly number[]} sizes @returns {Promise<Map<number, Picture>>} */
async function draw(sizes) {
  const browser = await chromium.launch({
    executablePath: process.env['CHROMIUM_PATH'] ?? '/usr/bin/chromium',
    args: ['--no-sandbox'],
  });
  try {
    const page = await browser.newPage();
    const source = `data:image/svg+xml;base64,${readFileSync(join(root, 'resources', 'icon.svg')).toString('base64')}`;
    /** @type {Map<number, Picture>} */
    const pictures = new Map();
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
      pictures.set(size, { png: Buffer.from(png, 'base64'), rgba: Buffer.from(rgba) });
    }
    return pictures;
  } finally {
    await browser.close();
  }
}

/** @param {readonly (readonly [string, Buffer])[]} entries type and PNG @returns {Buffer} */
function icns(entries) {
  const blocks = entries.map(([type, png]) => {
    const head = Buffer.alloc(8);
    head.write(type, 'latin1');
    head.writeUInt32BE(png.length + 8, 4);
    return Buffer.concat([head, png]);
  });
  const head = Buffer.alloc(8);
  head.write('icns', 'latin1');
  head.writeUInt32BE(8 + blocks.reduce((sum, { length }) => sum + length, 0), 4);
  return Buffer.concat([head, ...blocks]);
}

/**
 * A picture as small sizes stand in an ico file, for the installer's sake: a bitmap of blue, green, red and alpha from
 * the lowest line upwards, then a mask of one bit a pixel, which alpha makes needless.
 * @param {number} size
 * @param {Buffer} rgba
 */
function bitmap(size, rgba) {
  const head = Buffer.alloc(40);
  head.writeUInt32LE(40, 0);
  head.writeInt32LE(size, 4);
  head.writeInt32LE(size * 2, 8); // The mask counts.
  head.writeUInt16LE(1, 12);
  head.writeUInt16LE(32, 14);
  const pixels = Buffer.alloc(size * size * 4);
  for (let y = 0; y < size; y++) rgba.copy(pixels, (size - 1 - y) * size * 4, y * size * 4, (y + 1) * size * 4);
  for (let at = 0; at < pixels.length; at += 4) pixels.subarray(at, at + 3).reverse();
  return Buffer.concat([head, pixels, Buffer.alloc(Math.ceil(size / 32) * 4 * size)]);
}

/** @param {readonly (readonly [number, Picture])[]} entries @returns {Buffer} */
function ico(entries) {
  const images = entries.map(([size, { png, rgba }]) => (size < 256 ? bitmap(size, rgba) : png));
  const head = Buffer.alloc(6 + 16 * entries.length);
  head.writeUInt16LE(1, 2);
  head.writeUInt16LE(entries.length, 4);
  let offset = head.length;
  entries.forEach(([size], index) => {
    const at = 6 + 16 * index;
    const { length } = /** @type {Buffer} */ (images[index]);
    head.writeUInt8(size % 256, at); // 0 stands for 256.
    head.writeUInt8(size % 256, at + 1);
    head.writeUInt16LE(1, at + 4);
    head.writeUInt16LE(32, at + 6);
    head.writeUInt32LE(length, at + 8);
    head.writeUInt32LE(offset, at + 12);
    offset += length;
  });
  return Buffer.concat([head, ...images]);
}

const pictures = await draw([...new Set([...THEME_SIZES, ...WINDOWS_SIZES, ...MAC_TYPES.map(([, size]) => size)])]);
/** @param {number} size */
const pictureOf = (size) => /** @type {Picture} */ (pictures.get(size));
/** @param {string} file @param {Buffer} bytes */
const write = (file, bytes) => writeFileSync(join(root, 'build', file), bytes);

mkdirSync(join(root, 'build', 'icons'), { recursive: true });
for (const size of THEME_SIZES) write(`icons/${size}x${size}.png`, pictureOf(size).png);
write('icon.ico', ico(WINDOWS_SIZES.map((size) => [size, pictureOf(size)])));
write('icon.icns', icns(MAC_TYPES.map(([type, size]) => [type, pictureOf(size).png])));
