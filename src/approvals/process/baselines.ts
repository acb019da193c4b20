import type { Store } from '../../base/ports';
import { inSequence } from '../../base/shared/parallel';
import { fingerprintWithSameScheme } from '../../site/subjects/content/fingerprint';
import { withAllFiles, withApprovedFiles } from '../../site/subjects/core/attachments';
import { checksumOfLine } from '../../site/subjects/core/comparison/changed-lines';
import { linesToStore } from '../../site/subjects/core/comparison/short-lines';
import { topLines } from '../../site/subjects/core/comparison/top-lines';
import type { Fingerprint, SubjectKey, SubjectState } from '../../site/subjects/core/model';
import { deleteCopies, storeCopies } from '../../site/subjects/earlier/copies';
import type { ChangedText, EarlierDeps } from '../../site/subjects/earlier/earlier-content';
import { currentContent } from '../core/approval';
import {
  type Baseline,
  type BaselineSource,
  baselinesAfterEdit,
  earlierRequestOf,
  knownContents,
} from '../core/content/baselines';
import { editsIn } from '../core/content/own-writes';
import { closingContent } from '../core/content/page-versions';
import { withQuotedPeople } from '../core/content/quoted-people';
import { withEarlierRejecters } from '../core/deadlines/series-rejections';
import type { Approval } from '../core/model';
import { earlierApprovals } from '../core/verdict/earlier-approvals';
import { lastRejectedContent } from '../core/verdict/earlier-rejections';
import { addStartingEditors } from './editors/starting-editors';
import type { WorkItemEditorDeps } from './editors/work-item-editors';
import { checkVersions, type VersionCheckDeps } from './version-check';

/**
 * A baseline is earlier content together with how today's content differs from it, such as "since you were asked" or
 * "since the last approval". This file finds the earlier content and compares it whenever the content changes. The
 * result is stored in the record, so that drawing a request needs no read.
 *
 * In a baseline, `content` is the earlier fingerprint, and `approved` is set if it comes from an earlier approval. `to`
 * is the digest (hash) of the content that this approval has recorded, and `read` that of the content that was really
 * compared. The two differ after an edit that the approval ignores.
 */

type Deps = EarlierDeps &
  WorkItemEditorDeps &
  VersionCheckDeps & {
    store: Pick<Store, 'setMany' | 'listPlain' | 'deletePlain'>;
  };

/** The subject as it was just read, and its fingerprint, hashed in the same way as the approval's basis. */
export type ReadContent = { readonly state: SubjectState; readonly content: Fingerprint };

/** Checksums of the lines that aren't stored let a change that is in two baselines be counted once. */
const MAX_CHECKSUMS = 25;

/** Most reads find no change, and need no comparison. */
const loadEarlierContent = () => import('../../site/subjects/earlier/earlier-content');

export function createBaselines(deps: Deps) {
  /** Adds to a new approval what has changed since the earlier ones, who changed it, and who rejected them. */
  async function initialize(approval: Approval, state: SubjectState): Promise<Approval> {
    const read = { state, content: approval.basis };
    const [onSubject] = await Promise.all([deps.loadApprovals(approval.subject), storeWorkItemCopy(approval, read)]);
    const { onPage, checked } = await checkVersions(deps, onSubject, state.content);
    const otherApprovals = onPage.map((record) => record.state).filter(({ id }) => id !== approval.id);
    const approved = earlierApprovals(approval, otherApprovals);
    const requests = approved.length > 0 ? approved : [lastRejectedContent(approval, otherApprovals) ?? []].flat();
    const found = await inSequence(requests, async ({ approval: earlier, digest, ...decided }) => {
      const source = await findSource(earlier, digest, state);
      return source ? [(await compare(approval, { ...source, ...decided }, read)).baseline] : [];
    });
    const started = {
      ...(await addStartingEditors(deps, withEarlierRejecters(approval, otherApprovals), {
        state,
        others: otherApprovals,
      })),
      checkedVersion: checked,
      baselines: trimToFit(found.flat()),
    };
    // A baseline can quote someone whom the work item no longer mentions.
    const mentions = [state.content, ...otherApprovals].flatMap((source) => source.mentions ?? []);
    return withQuotedPeople(started, { ...state.content, mentions });
  }

  /** `after` is the approval with the edit applied. One comparison at a time, because each takes much memory. */
  async function rebuildAfterEdit(before: Approval, after: Approval, read: ReadContent): Promise<readonly Baseline[]> {
    await storeWorkItemCopy(before, read);
    const found = await inSequence(baselinesAfterEdit(before, after), async (sourceOrDigest) => {
      const source =
        typeof sourceOrDigest === 'string' ? await findSource(before, sourceOrDigest, read.state) : sourceOrDigest;
      return source ? [(await compare(before, source, read)).baseline] : [];
    });
    return trimToFit(found.flat());
  }

  /** Repeats the comparisons after something that the approval doesn't count as a change, such as a minor edit. */
  async function refresh(approval: Approval, read: ReadContent): Promise<readonly Baseline[] | undefined> {
    await storeWorkItemCopy(approval, read);
    if (approval.baselines === undefined) return undefined;
    const baselines = await inSequence(approval.baselines, async (source) => {
      const { baseline } = await compare(approval, source, read);
      // Requests look a baseline up by the content that the approval has recorded, which hasn't changed.
      return { ...baseline, to: currentContent(approval).digest };
    });
    return trimToFit(baselines);
  }

  /** Keeps today's content for later comparisons. A page needs no copy, because Confluence has its versions. */
  async function storeWorkItemCopy({ subject, terms }: Approval, { state, content }: ReadContent): Promise<void> {
    const fingerprint = withAllFiles(content, terms.changes, state.content.attachments);
    if (subject.kind === 'work-item')
      await storeCopies(deps.store, subject.id, { content: state.content, fingerprint });
  }

  /**
   * Finds the fingerprint of content that the approval once had: in the record, or else from the page's old version.
   */
  async function findSource(
    approval: Approval,
    digest: string,
    state: SubjectState,
  ): Promise<BaselineSource | undefined> {
    const recorded = knownContents(approval).find((content) => content.digest === digest);
    if (recorded !== undefined) {
      const isEditedContent = recorded === approval.changed?.content;
      if (!isEditedContent) return { content: recorded };
      return { content: withApprovedFiles(recorded, approval.basis, approval.terms.changes) };
    }

    const version = pageVersionOf(approval, digest);
    if (version === undefined) return undefined;
    const { scheme, formatted } = approval.basis;
    const earlier = { from: { scheme, formatted, digest, version, parts: {} }, policy: approval.terms.changes };
    const content = await (await loadEarlierContent()).recoverFingerprint(deps, state, earlier);
    return content && { content };
  }

  /** Compares earlier content with today's. `texts` has all changed lines, and the baseline the five most important. */
  async function compare(
    { terms }: Approval,
    source: BaselineSource,
    { state, content }: ReadContent,
  ): Promise<{ readonly baseline: Baseline; readonly texts: readonly ChangedText[] }> {
    const { content: from, approved, rejected } = source;
    const earlier = earlierRequestOf(source);
    // An earlier approval's content is compared by that approval's rules, which may watch other parts.
    const policy = earlier?.policy ?? terms.changes;
    const current = earlier ? fingerprintWithSameScheme(from, state.content, policy) : content;
    const changes = editsIn(
      { basis: from, terms },
      withAllFiles(current, policy, state.content.attachments),
      earlier?.labels,
    );
    const { texts, isVerified } =
      changes.length === 0
        ? { texts: [], isVerified: false }
        : await (await loadEarlierContent()).compareWithEarlier(deps, state, { from, policy, changes });
    // A text has a `gap` if its changes are unknown, or too many to list.
    const lines = texts.flatMap((text) => (text.gap ? [] : text.lines));
    const top = topLines(lines);
    const next = lines.filter((line) => !top.includes(line)).slice(0, MAX_CHECKSUMS);
    const baseline = {
      content: from,
      approved,
      rejected,
      to: content.digest,
      read: content.digest,
      changes: changes.map((edit) => texts.find(({ change }) => change.part === edit.part)?.change ?? edit),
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
    const contents = (await deps.loadApprovals(subject)).flatMap(({ state }) => knownContents(state));
    await deleteCopies(deps.store, subject.id, contents);
  }

  return { initialize, rebuildAfterEdit, refresh, findSource, compare, forget };
}

function pageVersionOf(approval: Approval, digest: string): number | undefined {
  const match = [currentContent(approval), closingContent(approval)].find((content) => content.digest === digest);
  return match?.version ?? approval.edits?.find(({ from }) => from.startsWith(digest))?.fromVersion;
}

/** Four baselines of 50 long fields would leave a record too little room for its decisions. */
const MAX_BYTES = 50_000;

/** Keeps as many of the first, most important baselines as fit. */
const trimToFit = (all: readonly Baseline[]): readonly Baseline[] =>
  all.filter((_, index) => Buffer.byteLength(JSON.stringify(all.slice(0, index + 1))) <= MAX_BYTES);

export type Baselines = ReturnType<typeof createBaselines>;
