import { describe, expect, it } from 'vitest';
import { changesBeforeOutcome } from '../../../../src/approvals/core/content/edit-log';
import { seenInRequest } from '../../../../src/approvals/core/content/seen';
import { slackView } from '../../../../src/approvals/notify/slack/view';
import { fieldLines } from '../../../../src/approvals/notify/words/conditions';
import { includedNotes } from '../../../../src/approvals/notify/words/included';
import { changeText } from '../../../../src/site/subjects/core/change-text';
import { ADA, BEN, userStep } from '../../../support/builders';
import { approvalAfter, closedApproval, inFull } from '../../../support/running-approvals';

const titlesOnly = (approval) => slackView(inFull(approval), { titlesOnly: true });
const pending = approvalAfter([userStep([ADA]), userStep([BEN], undefined, 'Finance')]);
const vendor = (text, more = {}) => ({ part: 'vendor', name: 'Vendor', text, ...more });

it('leaves the approval as it is while the switch is off', () => {
  const view = inFull(pending);
  expect(slackView(view, { titlesOnly: false })).toBe(view);
});

describe('a field', () => {
  it.each([
    ['is unchanged', vendor('Quokka'), vendor('Quokka'), []],
    ['has changed', vendor('Quokka'), vendor('Okapi'), ['Vendor: changed']],
    ['was filled in', vendor(''), vendor('Okapi'), ['Vendor: changed']],
    ['was emptied', vendor('Quokka'), vendor(''), ['Vendor: empty (changed)']],
    ['has a renamed option', vendor('Quokka', { ids: ['1'] }), vendor('Okapi', { ids: ['1'] }), []],
    [
      'has another option of that name',
      vendor('Okapi', { ids: ['1'] }),
      vendor('Okapi', { ids: ['2'] }),
      ['Vendor: changed'],
    ],
  ])('that %s is listed only with its warning', (_, before, after, lines) => {
    const approval = { ...pending, fields: { atStart: [before], changed: { sequence: 4, values: [after] }, kept: {} } };

    expect(fieldLines(titlesOnly(approval))).toEqual(lines);
    expect(seenInRequest(titlesOnly(approval))).toBe(seenInRequest(approval));
    expect(JSON.stringify(titlesOnly(approval))).not.toMatch(/Quokka|Okapi/);
  });

  it('that is empty still says which step it leaves out', () => {
    const fields = { atStart: [vendor('')], leftOut: [{ step: 1, emptyParts: ['vendor'] }], kept: {} };
    expect(fieldLines(titlesOnly({ ...pending, fields }))).toEqual(['Vendor: empty, so Finance isn’t asked']);
  });
});

describe('a change', () => {
  const change = (before, after, more = {}) => ({ part: 'description', before, after, ...more });

  it.each([
    [change('Quokka', 'Okapi'), 'The description changed.'],
    [change('', 'Okapi', { extent: 'passage' }), 'The description changed.'],
    [change('Quokka…', 'Quokka…'), 'The description changed.'],
    [change('Quokka', 'Okapi', { part: 'summary' }), 'The summary changed.'],
    [
      change('quokka.pdf', '', { part: 'attachment', name: 'Attachments' }),
      'An attachment was added, removed, or replaced.',
    ],
    [
      change('Quokka', 'Quokka', { extent: 'structure' }),
      'The description changed, but reads the same. Check its layout, links, and embedded items.',
    ],
  ])('%j is worded without its values', (stored, text) => {
    const { changed } = titlesOnly({ ...pending, changed: { at: 1, digest: 'new', changes: [stored] } });
    expect(changed.changes.map(changeText)).toEqual([text]);
  });

  it.each([
    ['Quokka', []],
    ['Tapir', ['The description changed.']],
  ])('that goes on to %s is told of in the outcome only if it lasted', (last, texts) => {
    const edits = [
      { from: 'first', changes: [change('Quokka', 'Okapi')] },
      { from: 'second', changes: [change('Okapi', last)] },
    ];
    expect(changesBeforeOutcome(titlesOnly(closedApproval({ edits }))).changes.map(changeText)).toEqual(texts);
  });
});

it('warns of an included page without its title', () => {
  const body = { hash: 'h', excerpt: 'Quokka', included: { titles: ['Okapi'], count: 1 } };
  const view = titlesOnly({ ...pending, basis: { digest: 'd', parts: { body } } });

  expect(includedNotes(view, {})).toEqual([
    ['Baton doesn’t check the text that this page includes from another page.'],
  ]);
  expect(JSON.stringify(view)).not.toMatch(/Quokka|Okapi/);
});
