import { expect, it } from 'vitest';
import { quietEditNews } from '../../../src/approvals/core/editors/edit-news';
import { recordEditsWhileOpen } from '../../../src/approvals/core/editors/editors';
import { BEN, fingerprint, page } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { startedApproval } from '../../support/running-approvals';

const { next: started } = startedApproval(undefined, { subject: page(), basis: fingerprint({ body: '150' }, 1) });
const asked = { ...started, authorsKnownTo: 1 };
const authors = [{ id: BEN, isMember: true }];

/** Baton reads a version that Ben has published. */
function read(approval, { version = 2, body = '150', isMinor = false, isLive = false }) {
  const content = fingerprint({ body }, version);
  const reading = { content, isMinor, state: { content: { isLive } }, authors: { people: authors, isComplete: true } };
  return recordEditsWhileOpen(approval, reading, START);
}

it.each([
  [false, 'has the content of its predecessor', asked, {}],
  [true, 'has other content', asked, { body: '950' }],
  [true, 'is a minor edit', asked, { body: '950', isMinor: true }],
  [true, 'follows one that Baton didn’t read', asked, { version: 3 }],
  [true, 'is a live doc’s', asked, { isLive: true }],
  [true, 'follows a change by unknown people', { ...asked, hasUnknownEditors: true }, {}],
])('counts an author as an editor (%s) if the version %s', (isEditor, _, approval, version) => {
  expect(read(approval, version).editors ?? []).toEqual(isEditor ? authors : []);
});

it('reports an approver once, if a live doc names him only after his text began a new round', () => {
  const edited = { ...asked, askedAgain: { at: START, changes: [] } };
  const newsAfter = (before) =>
    quietEditNews(before, read(before, { isLive: true }), { sequence: 9, at: START, authors });

  expect(newsAfter(edited)).toMatchObject({ sequence: 9, approvers: [BEN] });
  expect(newsAfter({ ...edited, editNews: newsAfter(edited) })).toBeUndefined();
  expect(newsAfter(asked)).toBeUndefined();
});
