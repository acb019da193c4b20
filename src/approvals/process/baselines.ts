import type { Store } from '../../base/ports';
import { inParallel } from '../../base/shared/parallel';
import { fingerprintWithSameScheme } from '../../site/subjects/content/fingerprint';
import { withAllFiles, withApprovedFiles } from '../../site/subjects/core/attachments';
import { checksumOfLine } from '../../site/subjects/core/comparison/changed-lines';
import { linesToStore } from '../../site/subjects/core/comparison/short-lines';
import { topLines } from '../../site/subjects/core/comparison/top-lines';
import type { Fingerprint, SubjectKey, SubjectState } from '../../site/subjects/core/model';
import { deleteCopies, storeCopies } from '../../site/subjects/earlier/copies';
import type { ChangedText, EarlierDeps } from '../../site/subjects/earlier/earlier-content';
import { currentContent } from '../core/approval';
import { type Baseline, type BaselineSource, baselinesAfterEdit, knownContents } from '../core/content/baselines';
import { editsIn } from '../core/content/own-writes';
import { closingContent } from '../core/content/page-versions';
import { withQuotedPeople } from '../core/content/quoted-people';
import type { Approval } from '../core/model';
import { withInheritedEditors } from '../core/turns/next-request';
import { earlierApprovals } from '../core/verdict/earlier-approvals';
import { checkVersions, type VersionCheckDeps } from './version-check';

type Deps = EarlierDeps &
  VersionCheckDeps & {
    store: Pick<Store, 'setMany' | 'listPlain' | 'deletePlain'>;
  };

/** The subject as it was just read, and its fingerprint in the approval's scheme. */
export type ReadContent = { readonly state: SubjectState; readonly content: Fingerprint };

const MAX_CHECKSUMS = 25;

/** Most reads find no change, and need no comparison. */
const loadEarlierContent = () => import('../../site/subjects/earlier/earlier-content');

/** Compares an approval's content with earlier content, so that drawing a request needs no read. */
export function createBaselines(deps: Deps) {
  /** Adds to a new approval what has changed since the earlier ones, and who changed it. */
  async function initialize(approval: Approval, state: SubjectState): Promise<Approval> {
    const read = { state, content: approval.basis };
    const [onSubject] = await Promise.all([deps.loadApprovals(approval.subject), keepCopies(approval, read)]);
    const { onPage, checked } = await checkVersions(deps, onSubject, state.content);
    const others = onPage.map((each) => each.state).filter(({ id }) => id !== approval.id);
    const found = await inParallel(1, earlierApprovals(approval, others), async ({ approval: earlier, approved }) => {
      const source = await findSource(earlier, closingContent(earlier).digest, state);
      return source ? [(await compare(approval, { ...source, approved }, read)).baseline] : [];
    });
    const started = {
      ...withInheritedEditors(approval, others),
      checkedVersion: checked,
      baselines: fitted(found.flat()),
    };
    // A baseline can quote someone whom the work item no longer mentions.
    const mentions = [state.content, ...others].flatMap((each) => each.mentions ?? []);
    return withQuotedPeople(started, { ...state.content, mentions });
  }

  /** `after` is the approval with the edit applied. One comparison at a time, because each takes much memory. */
  async function rebuildAfterEdit(before: Approval, after: Approval, read: ReadContent): Promise<readonly Baseline[]> {
    await keepCopies(before, read);
    const found = await inParallel(1, baselinesAfterEdit(before, after), async (wanted) => {
      const source = typeof wanted === 'string' ? await findSource(before, wanted, read.state) : wanted;
      return source ? [(await compare(before, source, read)).baseline] : [];
    });
    return fitted(found.flat());
  }

  /** After a late file or a minor edit, which is no change but still shows in the comparisons. */
  async function refresh(approval: Approval, read: ReadContent): Promise<readonly Baseline[] | undefined> {
    await keepCopies(approval, read);
    if (approval.baselines === undefined) return undefined;
    const found = await inParallel(
      1,
      approval.baselines,
      async (each) => (await compare(approval, each, read)).baseline,
    );
    return fitted(found.map((each) => ({ ...each, to: currentContent(approval).digest })));
  }

  async function keepCopies({ subject, terms }: Approval, { state, content }: ReadContent): Promise<void> {
    const fingerprint = withAllFiles(content, terms.changes, state.content.attachments);
    if (subject.kind === 'work-item')
      await storeCopies(deps.store, subject.id, { content: state.content, fingerprint });
  }

  /** Finds content that the approval once had. Of some, the record has only the digest and the page's version. */
  async function findSource(
    approval: Approval,
    digest: string,
    state: SubjectState,
  ): Promise<BaselineSource | undefined> {
    const known = knownContents(approval).find((each) => each.digest === digest);
    if (known !== undefined)
      return {
        content:
          approval.changed?.content === known
            ? withApprovedFiles(known, approval.basis, approval.terms.changes)
            : known,
      };
    const version =
      [currentContent(approval), closingContent(approval)].find((each) => each.digest === digest)?.version ??
      approval.edits?.find(({ from }) => from.startsWith(digest))?.fromVersion;
    if (version === undefined) return undefined;
    const { scheme, formatted } = approval.basis;
    const earlier = { from: { scheme, formatted, digest, version, parts: {} }, policy: approval.terms.changes };
    const content = await (await loadEarlierContent()).recoverFingerprint(deps, state, earlier);
    return content && { content };
  }

  /** `texts` has every change, of which the baseline keeps five. */
  async function compare(
    { terms }: Approval,
    { content: from, approved }: BaselineSource,
    { state, content }: ReadContent,
  ): Promise<{ readonly baseline: Baseline; readonly texts: readonly ChangedText[] }> {
    const policy = approved?.policy ?? terms.changes;
    const seen = approved ? fingerprintWithSameScheme(from, state.content, policy) : content;
    const changes = editsIn(
      { basis: from, terms },
      withAllFiles(seen, policy, state.content.attachments),
      approved?.labels,
    );
    const { texts, isVerified } =
      changes.length === 0
        ? { texts: [], isVerified: false }
        : await (await loadEarlierContent()).compareWithEarlier(deps, state, { from, policy, changes });
    const lines = texts.flatMap((each) => (each.gap ? [] : each.lines));
    const top = topLines(lines);
    const next = lines.filter((each) => !top.includes(each)).slice(0, MAX_CHECKSUMS);
    const baseline = {
      content: from,
      approved,
      to: content.digest,
      read: content.digest,
      changes: changes.map((each) => texts.find(({ change }) => change.part === each.part)?.change ?? each),
      texts: texts.map(({ change }) => change.part),
      lines: linesToStore(top),
      next: next.map(checksumOfLine),
      count: lines.length,
      gap: texts.find(({ gap }) => gap)?.gap,
      isVerified,
    };
    return { baseline, texts };
  }

  /** Deletes the copies of a deleted work item. */
  async function forget(subject: SubjectKey): Promise<void> {
    if (subject.kind !== 'work-item') return;
    const known = (await deps.loadApprovals(subject)).flatMap(({ state }) => knownContents(state));
    await deleteCopies(deps.store, subject.id, known);
  }

  return { initialize, rebuildAfterEdit, refresh, findSource, compare, forget };
}

/** Four baselines of 50 long fields would leave a record too little room for its decisions. */
const MAX_BYTES = 50_000;

const fitted = (all: readonly Baseline[]): readonly Baseline[] =>
  all.filter((_, index) => Buffer.byteLength(JSON.stringify(all.slice(0, index + 1))) <= MAX_BYTES);

export type Baselines = ReturnType<typeof createBaselines>;
