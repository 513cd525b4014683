/** Implements SHA-3 (FIPS 202), because Electron's cryptography library lacks it. */

const LANES = 25;
const STATE_BYTES = LANES * 8;
const ROUNDS = 24;

/**
 * The Keccak state. Each 64-bit lane (x, y) is stored as two 32-bit words, starting at index 2(x + 5y) with the low
 * word.
 */
type State = Int32Array;

const getWord = (state: State, x: number, y: number, half: number): number =>
  state[2 * ((x % 5) + 5 * y) + half] as number;

/**
 * Rotates the 64-bit lane (x, y) left by `bits`, and returns its low word (`half` is 0) or its high word (`half` is 1).
 */
function getRotatedWord(state: State, x: number, y: number, half: number, bits: number): number {
  const source = bits < 32 ? half : 1 - half;
  const shift = bits % 32;
  const word = getWord(state, x, y, source);
  return shift === 0 ? word : (word << shift) | (getWord(state, x, y, 1 - source) >>> (32 - shift));
}

function applyTheta(state: State, parities: State): void {
  for (let word = 0; word < 10; word++) {
    let parity = 0;
    for (let y = 0; y < 5; y++) parity ^= state[word + 10 * y] as number;
    parities[word] = parity;
  }
  for (let word = 0; word < 10; word++) {
    const x = word >> 1;
    const effect = getWord(parities, x + 4, 0, word & 1) ^ getRotatedWord(parities, x + 1, 0, word & 1, 1);
    for (let y = 0; y < 5; y++) state[word + 10 * y] = (state[word + 10 * y] as number) ^ effect;
  }
}

function applyRhoAndPi(from: State, to: State): void {
  to[0] = from[0] as number;
  to[1] = from[1] as number;
  for (let step = 1, x = 1, y = 0; step < LANES; step++) {
    const bits = ((step * (step + 1)) >> 1) % 64;
    const nextY = (2 * x + 3 * y) % 5;
    for (let half = 0; half < 2; half++) to[2 * (y + 5 * nextY) + half] = getRotatedWord(from, x, y, half, bits);
    x = y;
    y = nextY;
  }
}

function applyChi(from: State, to: State): void {
  for (let y = 0; y < 5; y++) {
    for (let word = 0; word < 10; word++) {
      const x = word >> 1;
      const mask = ~getWord(from, x + 1, y, word & 1) & getWord(from, x + 2, y, word & 1);
      to[word + 10 * y] = (from[word + 10 * y] as number) ^ mask;
    }
  }
}

/** Applies Keccak-f[1600] (section 3.3). */
function permute(state: State): void {
  const scratch = new Int32Array(2 * LANES);
  let shiftRegister = 1;
  for (let round = 0; round < ROUNDS; round++) {
    applyTheta(state, scratch);
    applyRhoAndPi(state, scratch);
    applyChi(scratch, state);
    // The iota step: the shift register generates the round constant.
    for (let step = 0; step < 7; step++) {
      const bit = (1 << step) - 1;
      state[bit >> 5] = (state[bit >> 5] as number) ^ ((shiftRegister & 1) << (bit % 32));
      shiftRegister = (shiftRegister << 1) ^ (shiftRegister >= 0x80 ? 0x171 : 0);
    }
  }
}

/**
 * Computes the SHA-3 hash of a message.
 *
 * @param bits The length of the digest: 224, 256, 384 or 512.
 */
export function computeSha3(bits: number, message: Uint8Array): Uint8Array {
  const rate = STATE_BYTES - bits / 4;
  const state = new Int32Array(2 * LANES);
  const absorb = (offset: number, byte: number): void => {
    state[offset >> 2] = (state[offset >> 2] as number) ^ (byte << (8 * (offset % 4)));
  };
  message.forEach((byte, index) => {
    absorb(index % rate, byte);
    if ((index + 1) % rate === 0) permute(state);
  });
  absorb(message.length % rate, 0x06);
  absorb(rate - 1, 0x80);
  permute(state);
  return Uint8Array.from({ length: bits / 8 }, (_, offset) => (state[offset >> 2] as number) >>> (8 * (offset % 4)));
}
