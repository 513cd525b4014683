/**
 * The impatient user of the window model, in simulated time and in all three editors. The browser's model
 * (test/e2e/model/impatient-scenario.ts) has the same oracle, but drives only the Data editor and Save all.
 */
// @module-tag slow

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { getCurrentAclEntries, useAclStore } from '#app/acl/view/stores/acl.ts';
import { listValueEditors, saveValues } from '#app/explorer/view/stores/save-all.ts';
import { useUnsavedEditsStore } from '#app/explorer/view/stores/unsaved.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { OPEN_ACL, Perms, type Acl } from '#core/model/acl.ts';
import { toConfigTableId } from '#features/configuration/view/configuration-state.ts';
import { useConfigurationStore } from '#features/configuration/view/store.ts';
import { ZnodeIntent } from '../../e2e/model/impatient-intent.ts';
import { toUtf8Bytes } from '../../unit/app/shared/view/fake-api.ts';
import '../../unit/app/shared/view/load-features.ts';
import { SubscriptionWorld, toText } from './world.ts';

const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] = (process.env['ZOOSCOPE_SEEDS'] ?? '1-3').split('-').map(Number);
const STEPS = 150;
const PATH = '/a';

type Tab = ReturnType<SubscriptionWorld['openEditor']>;

/** One of the editors. An ACL stands for a text, which is the name of its digest user. */
interface Editor {
  /** Returns null while the editor has nothing to show. */
  read(tab: Tab): string | null;
  type(tab: Tab, text: string): void;
  /** Returns whether the editor has accepted the request. */
  save(): boolean;
  takeTheirs(): void;
  readServer(): Promise<{ text: string; version: number }>;
  writeServer(text: string, version: number): Promise<unknown>;
}

const toAcl = (text: string): readonly Acl[] =>
  text === 'one' ? OPEN_ACL : [...OPEN_ACL, { perms: Perms.READ, id: { scheme: 'digest', id: `${text}:hash` } }];
const fromAcl = (acl: readonly Acl[]): string => acl[1]?.id.id.split(':')[0] ?? 'one';

const createDataEditor = ({ connectionId, other }: SubscriptionWorld): Editor => ({
  read: (tab) => tab.getDoc().base && tab.getText(),
  type: (tab, text) => tab.type(text),
  save: () => (void useNodeStore().save(connectionId, PATH), true),
  takeTheirs: () => useNodeStore().takeTheirs(connectionId, PATH),
  readServer: () => other.getData(PATH).then(({ data, stat }) => ({ text: toText(data), version: stat.version })),
  writeServer: (text, version) => other.setData(PATH, toUtf8Bytes(text), version),
});

const createAclEditor = ({ connectionId, other }: SubscriptionWorld): Editor => ({
  read() {
    const doc = useAclStore().doc(connectionId, PATH);
    return doc?.base ? fromAcl(getCurrentAclEntries(doc)) : null;
  },
  type: (_tab, text) => useAclStore().edit(connectionId, PATH, toAcl(text)),
  save: () => (void useAclStore().save(connectionId, PATH), true),
  takeTheirs: () => useAclStore().takeTheirs(connectionId, PATH),
  readServer: () => other.getACL(PATH).then(({ acl, stat }) => ({ text: fromAcl(acl), version: stat.aversion })),
  writeServer: (text, version) => other.setACL(PATH, toAcl(text), version),
});

/** The tab's data stands for the table's row. */
function createKeyValueEditor(world: SubscriptionWorld): Editor {
  const { connectionId } = world;
  const tableId = toConfigTableId(connectionId, PATH);
  const store = useConfigurationStore();
  return {
    ...createDataEditor(world),
    read: (tab) => tab.getDoc().base && toText((store.of(tableId).edits.get(PATH) ?? tab.getDoc().base)?.data),
    type(tab, text) {
      store.update(tableId, { subscription: tab.data });
      store.edit(tableId, PATH, tab.getDoc().base!, toUtf8Bytes(text));
    },
    save() {
      const rows = listValueEditors(connectionId).flatMap((editor) => editor.list().map((edit) => ({ editor, edit })));
      // The review's button is disabled in these cases.
      if (rows.length === 0 || rows.some(({ edit }) => useSavesStore().isSaving(edit) || edit.theirs)) return false;
      void saveValues(connectionId, rows, () => false);
      return true;
    },
    takeTheirs: () => store.discardEdit(tableId, PATH),
  };
}

class ImpatientUser {
  readonly intent = new ZnodeIntent('one');
  readonly #world: SubscriptionWorld;
  readonly #editor: Editor;
  #tab: Tab;
  #serial = 0;
  #hasLostLink = false;
  #previousText = 'one';
  /** Numbers the round trip. The network always holds the replies, so a save cannot be sent within its own. */
  #trip = 0;
  #release: () => unknown;

  constructor(world: SubscriptionWorld, editor: Editor) {
    this.#world = world;
    this.#editor = editor;
    this.#tab = this.#open();
    this.#release = world.network.holdReplies();
  }

  #open(): Tab {
    useWorkbenchStore().openNode(this.#world.connectionId, PATH, true);
    return this.#world.openEditor(PATH);
  }

  get #status() {
    return useUnsavedEditsStore().list(this.#world.connectionId)[0]?.status;
  }

  /** Lets time pass, and compares each new version on the server with the user's requests. */
  async observe(ms: number, isForeign = false): Promise<void> {
    await this.#world.advance(ms);
    const { text, version } = await this.#world.run(this.#editor.readServer());
    if (version !== this.intent.version) expect(this.intent.observe(text, version, isForeign)).toBeNull();
  }

  #enter(text: string): boolean {
    const shown = this.#editor.read(this.#tab);
    if (shown === null) return false;
    this.#previousText = shown;
    this.#editor.type(this.#tab, text);
    return true;
  }

  type(): void {
    const text = `mine${++this.#serial}x`;
    if (this.#enter(text)) this.intent.type(text);
  }

  undo(): void {
    if (this.#enter(this.#previousText)) this.intent.undo();
  }

  save(): void {
    const text = this.#editor.read(this.#tab);
    if (text !== null && this.#status !== undefined && this.#editor.save()) this.intent.save(text, this.#trip);
  }

  discard(): void {
    this.#editor.takeTheirs();
    this.intent.discard(this.#trip);
  }

  async close(): Promise<void> {
    this.#tab.close();
    useWorkbenchStore().closeTab(this.#world.connectionId, PATH);
    this.intent.discard(this.#trip);
    await this.observe(10);
    this.#tab = this.#open();
  }

  reply(): void {
    this.#trip++;
    this.#release();
    this.#release = this.#world.network.holdReplies();
  }

  async otherWrites(): Promise<void> {
    this.intent.mayFail = true;
    await this.#world.run(this.#editor.writeServer(`other${++this.#serial}x`, this.intent.version));
    await this.observe(0, true);
  }

  async cut(): Promise<void> {
    this.intent.mayFail = true;
    this.#world.network.setDown(true);
    this.reply();
    await this.observe(20);
    this.#world.network.setDown(false);
    this.#hasLostLink = true;
  }

  /** The only step that waits for the server. */
  async rest(): Promise<void> {
    for (let trip = 0; trip < 40 && (trip < 3 || ['waiting', 'sent'].includes(this.#status ?? '')); trip++) {
      this.reply();
      await this.observe(this.#hasLostLink ? 1_000 : 20);
    }
    expect(['waiting', 'sent']).not.toContain(this.#status);
    expect(this.intent.check(this.#status !== undefined)).toBeNull();
    this.#release();
    // No watch reports a changed ACL, so it takes a poll to catch up.
    await this.observe(this.intent.mayFail ? 6_000 : 20);
    this.#trip++;
    this.#release = this.#world.network.holdReplies();
    this.#hasLostLink = false;
    if (this.#status === undefined && this.#editor.read(this.#tab) === this.intent.serverText) this.intent.catchUp();
  }
}

const WEIGHTS = { type: 8, save: 10, undo: 4, reply: 12, discard: 1, close: 1, otherWrites: 1, cut: 1, rest: 4 };
const ACTIONS = Object.entries(WEIGHTS).flatMap(([name, weight]) => Array<string>(weight).fill(name));
const SEEDS = Array.from({ length: LAST_SEED - FIRST_SEED + 1 }, (_, index) => FIRST_SEED + index);

describe.each([
  ['Data', createDataEditor],
  ['ACL', createAclEditor],
  ['Key/value', createKeyValueEditor],
])('in %s, each save is applied once, superseded, withdrawn or visibly unsaved', (_kind, createEditor) => {
  test.each(SEEDS)('with seed %i', async (seed) => {
    vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => undefined });
    onTestFinished(() => void vi.unstubAllGlobals());
    const world = await SubscriptionWorld.start([PATH]);
    useWorkbenchStore().show(world.connectionId);
    const user = new ImpatientUser(world, createEditor(world));
    const random = createSeededRandom(seed);
    const steps: string[] = [];
    try {
      while (steps.length < STEPS) {
        const name = steps.length === STEPS - 1 ? 'rest' : ACTIONS[randomIntBelow(random, ACTIONS.length)]!;
        steps.push(name);
        await user[name as keyof typeof WEIGHTS]();
        await user.observe(10);
      }
    } catch (cause) {
      throw new Error(`Failed after: ${steps.join(' ')}`, { cause });
    }
  });
});
