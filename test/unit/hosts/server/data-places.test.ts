import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parseZooCfg } from '../../../../src/server/config/zoo-cfg.ts';
import { withDataPlaces } from '../../../../src/hosts/server/data-places.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'zooscope-places-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Creates a data directory that contains a snapshot. */
function plant(name: string): string {
  const directory = join(folder, name);
  mkdirSync(join(directory, 'version-2'), { recursive: true });
  writeFileSync(join(directory, 'version-2', 'snapshot.0'), '');
  return directory;
}

/** Returns the directories that the server would use, and the logged messages. */
async function settled(lines: string): Promise<{ dataDir: string; dataLogDir: string; said: readonly string[] }> {
  const text = `clientPort=1\n${lines}`;
  const said: string[] = [];
  const { dataDir, dataLogDir } = await withDataPlaces(parseZooCfg(text), Buffer.from(text), {
    log: (_level, message) => void said.push(message),
  });
  return { dataDir, dataLogDir, said };
}

describe('a dataDir with non-ASCII characters', () => {
  test('resolves to the Latin-1 spelling if Apache\'s server has stored its data there', async () => {
    const theirs = plant('zoÃ«');
    const { dataDir, dataLogDir, said } = await settled(`dataDir=${join(folder, 'zoë')}`);
    expect([dataDir, dataLogDir]).toEqual([theirs, theirs]);
    expect(said).toEqual([expect.stringContaining(`Its data in ${theirs} are used`)]);
  });

  test('resolves to the UTF-8 spelling if that has data, and logs the other spelling', async () => {
    const own = plant('zoë');
    expect(await settled(`dataDir=${own}`)).toMatchObject({
      dataDir: own,
      said: [expect.stringContaining('would begin an empty tree')],
    });
    plant('zoÃ«');
    expect(await settled(`dataDir=${own}`)).toMatchObject({
      dataDir: own,
      said: [expect.stringContaining(`others in ${join(folder, 'zoÃ«')}`)],
    });
  });

  test('is unambiguous when it uses Unicode escapes', async () => {
    const own = plant('zoë');
    expect(await settled(`dataDir=${join(folder, 'zo\\u00eb')}`)).toMatchObject({ dataDir: own, said: [] });
  });

  test('has the same fallback for dataLogDir', async () => {
    const data = plant('data');
    const logs = plant('lÃ¶g');
    expect(await settled(`dataDir=${data}\ndataLogDir=${join(folder, 'lög')}`)).toMatchObject({
      dataDir: data,
      dataLogDir: logs,
    });
  });
});
