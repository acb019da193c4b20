import type { ApprovalCommand } from '../../../src/approvals/core/command';
import type { Definition, StepDefinition } from '../../../src/approvals/core/definition';
import { createExternalPage } from '../../../src/approvals/external/handle';
import { createLinks } from '../../../src/approvals/notify/link';
import { createApprovals } from '../../../src/approvals/store/approvals';
import { createSubjectIndex } from '../../../src/approvals/store/subject-index';
import type { ApprovalId } from '../../../src/base/shared/brand';
import { fingerprintWithSameScheme } from '../../../src/site/subjects/content/fingerprint';
import { definition, EVE, externalStep, notification, RITA, subjectState, terms } from '../../support/builders';
import { fakeClock, fakeLog, fakeQueue, licensed, NO_CONFINEMENT, noWait } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { arrange, NO_BASELINES, upkeepWith } from '../../support/upkeep';

export const KEY = 'k'.repeat(43);
export const OTHER = 'zoe@partner.example';

/** A definition that Eve and another external approver must approve, with an undo time of ten minutes. */
export const forBoth = (more: Partial<StepDefinition> = {}): Definition =>
  definition({
    steps: [externalStep(['eve@partner.example', OTHER], more)],
    terms: terms({ undoMinutes: 10 }),
  });

type Given = { readonly text?: string; readonly title?: string };

/** A stored approval with Eve's link to it, and the page behind that link. */
export async function givenPage(what: Definition = forBoth(), given: Given = {}) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const log = fakeLog();
  const approvals = createApprovals({
    baselines: NO_BASELINES,
    linkKey: { load: async () => 'a-key-for-links' },
    markMissing: async (state) => state,
    confinement: NO_CONFINEMENT,
    correlation: 'c-1',
    isLicensed: licensed,
    store,
    clock,
    log,
    queue: fakeQueue(),
    subjectIndex: createSubjectIndex({ store, wait: noWait }),
  });
  const state = subjectState();
  const subject = { ...state.subject, title: given.title ?? state.subject.title };
  const product = { state: { ...state, subject } };
  const begun = await approvals.begin(what, { ...product, requester: RITA, requestId: 'r-1' }, 'c-1');
  if (!begun.ok) throw new Error(begun.error);
  const id: ApprovalId = begun.value.state.id;

  const outage: { error?: Error } = {};
  const unlessDown = async <T>(answer: T) => (outage.error ? Promise.reject(outage.error) : answer);
  const page = createExternalPage({
    isWithheld: async () => false,
    key: async () => KEY,
    approvals,
    fetchSiteTitle: async () => 'Bridge & Sons',
    loadComments: async () => new Map(),
    upkeep: upkeepWith({
      clock,
      log,
      approvals,
      subjects: {
        read: () => unlessDown(product.state),
        areEditsMinor: async () => false,
        confirmArchive: async (state) => state,
      },
    }),
    subjects: { read: () => unlessDown(product.state) },
    reading: {
      read: async ({ basis, terms }, { content }) => ({
        digest: fingerprintWithSameScheme(basis, content, terms.changes).digest,
        text: [{ kind: 'text', cells: [{ runs: [{ text: given.text ?? 'On Monday.' }] }] }],
        sections: [],
        count: 0,
      }),
    },
    shown: { remember: async () => {}, wasShown: async () => false },
    names: async (ids) => new Map(ids.map((each) => [each, `Name of ${each}`])),
    mayOpen: async () => true,
    now: clock.now,
    correlation: 'c-2',
    log,
  });
  const buildDecisionLink = createLinks({ key: async () => KEY, pageUrl: async () => 'https://hook.example/x1/abc' });

  async function tokenFor(round = 0, recipient = EVE): Promise<string> {
    const stored = await approvals.load(id);
    if (stored === undefined) throw new Error('no such approval');
    const row = { ...notification(), kind: 'request' as const, step: 0, round };
    const { url } = await buildDecisionLink({ approval: stored.state, row }, recipient);
    return new URL(url).searchParams.get('t') ?? '';
  }
  const token = await tokenFor();

  let commands = 0;
  async function command(what: ApprovalCommand): Promise<void> {
    commands += 1;
    const done = await arrange(approvals, id, what, { id: `command-${commands}`, correlation: 'c-3' });
    if (!done.ok) throw new Error(done.error);
  }

  const open = (t = token, method = 'GET') => page({ method, query: { t: [t] }, body: '' });
  const post = (fields: Record<string, string | readonly string[]>, t = token) =>
    page({ method: 'POST', query: { t: [t] }, body: toBody(fields) });

  async function decided() {
    const stored = await approvals.load(id);
    return stored?.state.steps[0]?.approvers.find((each) => each.id === EVE)?.decision;
  }
  const stored = () => approvals.load(id);

  return {
    product,
    outage,
    approvals,
    clock,
    log,
    page,
    id,
    token,
    tokenFor,
    command,
    open,
    post,
    decided,
    stored,
    store,
  };
}

export function toBody(fields: Record<string, string | readonly string[]>): string {
  const pairs = Object.entries(fields).flatMap(([name, value]) =>
    [value].flat().map((each): [string, string] => [name, each]),
  );
  return new URLSearchParams(pairs).toString();
}

/** The hidden fields of a form. */
export function hiddenIn(body: string): { seen: string; basis: string } {
  const hidden = (name: string) => new RegExp(`name="${name}" value="([^"]*)"`).exec(body)?.[1] ?? '';
  const basis = hidden('basis')
    .replace(/&quot;/g, '"')
    .replace(/&#39;/g, "'")
    .replace(/&amp;/g, '&');
  return { seen: hidden('seen'), basis };
}
