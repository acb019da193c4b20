import { globSync, readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { createDispatch } from '../../src/app/tasks';
import { givenApp } from '../support/given-app';
import { TASKS } from '../support/tasks';

it('has exactly one handler for every task that the source defines', async () => {
  const source = globSync('src/**/*.ts').map((file) => readFileSync(file, 'utf8'));
  const handled = TASKS.map((task) => vi.spyOn(task, 'handledBy'));
  const services = givenApp().app.services;

  await createDispatch(services).runCommand({ type: 'from-a-later-version' });

  expect(source.join('').match(/= defineTask\(/g)).toHaveLength(TASKS.length);
  expect(handled.map(({ mock }) => mock.calls.length)).toEqual(TASKS.map(() => 1));
});

it('logs a task that no module handles', async () => {
  const { app, log } = givenApp();

  await app.tasks.runCommand({ type: 'from-a-later-version' });

  expect(log.events()).toEqual(['task-unknown']);
});
