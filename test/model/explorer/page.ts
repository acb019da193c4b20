/** What Baton reads about the editors of a page, and what it shows of their turns. */
import { currentContent } from '../../../src/approvals/core/approval';
import { awaitsEditRenewal, editRenewalAt, renewsEdits } from '../../../src/approvals/core/editors/edit-renewal';
import { authorsKnownTo } from '../../../src/approvals/core/editors/editors';
import type { PageAuthors, SubjectReading } from '../../../src/approvals/core/fresh';
import type { Approval } from '../../../src/approvals/core/model';
import { editorSourceOf } from '../../../src/approvals/core/turns/next-request';
import type { TurnTask } from '../../../src/approvals/core/turns/turn';
import { toAccountId } from '../../../src/base/shared/brand';
import { type Editor, isMember } from '../company';
import type { ShownTurn } from '../story';
import type { Core } from './core';
import { type Facts, personOf, type Site } from './site';

export const isActiveMember = ({ isBenGone }: Facts, editor: Editor): boolean =>
  isMember(editor) && !(editor === 'ben' && isBenGone);

/** Baton reads the authors of new versions only where they can still matter. */
export function readPage(facts: Facts, site: Site, approval: Approval): SubjectReading {
  const reading = site.read({ ...facts, isMinor: facts.isMinor && approval.terms.changes.ignoreMinorEdits });
  const isNewText = reading.content.digest !== currentContent(approval).digest;
  const mayBeOpen = approval.status === 'pending' || !approval.settled;
  const isEdited = approval.status === 'approved' && (isNewText || approval.edited !== undefined);
  if (approval.listing?.isRetired || !(mayBeOpen || isEdited)) return reading;
  const uploaders = isNewText && facts.uploader ? [facts.uploader] : [];
  const authors = toAuthors(facts, [...writersAfter(facts, authorsKnownTo(approval)), ...uploaders]);
  return {
    ...reading,
    authors: authors.people.length === 0 ? undefined : authors,
    definition: renewsEdits(site.definition) ? 'renews' : 'active',
  };
}

/** The writers that a new approval gets at its start: those of the requested version, if it is the page's first. */
export const readStartingAuthors = (facts: Facts, started: Approval, others: readonly Approval[]): PageAuthors =>
  toAuthors(facts, editorSourceOf(started, others) ? [] : writersAfter(facts, facts.authors.length - 1));

const writersAfter = ({ authors, coWriters }: Facts, version: number): Editor[] =>
  authors.flatMap((author, index) => (index < version ? [] : [coWriters[index] ?? [], author].flat()));

const toAuthors = (facts: Facts, editors: readonly Editor[]): PageAuthors => ({
  people: editors.map((editor) => ({ id: toAccountId(editor), isMember: isActiveMember(facts, editor) || undefined })),
  isComplete: true,
});

const ABOUT_EDITS: Partial<Record<TurnTask, ShownTurn['to']>> = {
  renew: 'wait',
  revise: 'request',
  'replace-outdated': 'request',
};

export const showTurns = (core: Core, all: readonly Approval[]): ShownTurn[] =>
  all.flatMap((approval, n) =>
    core.turnsOf(approval).map(({ who, task }) => ({
      n,
      who: personOf(who),
      to: ABOUT_EDITS[task] ?? 'carry-on',
      isToResubmit: task === 'resubmit',
      mayRestart: core.may(approval, { id: toAccountId(who) }, 'restart'),
    })),
  );

export const nextRenewalAt = (all: readonly Approval[]): number | undefined =>
  all.filter(awaitsEditRenewal).map(editRenewalAt)[0];
