import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openDocuments } from '../../sandbox/documents';

it('goes on counting after a restart', () => {
  const folder = mkdtempSync(join(tmpdir(), 'baton-counters-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const before = openDocuments(join(folder, 'sandbox.db'));
  expect(['page', 'page', 'comment'].map(before.next)).toEqual([1, 2, 1]);
  before.close();

  const after = openDocuments(join(folder, 'sandbox.db'));

  expect(['page', 'comment'].map(after.next)).toEqual([3, 2]);
  after.close();
});

it('goes on counting in each copy from where the snapshot was taken', () => {
  const original = openDocuments(':memory:');
  original.next('page');
  const snapshot = original.snapshot();
  original.next('page');

  expect([1, 2].map(() => openDocuments(':memory:', snapshot).next('page'))).toEqual([2, 2]);
});

it('counts from one after everything is cleared', () => {
  const documents = openDocuments(':memory:');
  documents.next('page');

  documents.clear();

  expect(documents.next('page')).toBe(1);
});
