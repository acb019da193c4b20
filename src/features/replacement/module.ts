import { toAccountId } from '../../base/shared/brand';
import { lazily } from '../../base/shared/lazily';
import { gather, type Module, type Services } from '../module';
import type { EngineWithReplacers } from './engine';

/** Replace everywhere: gives all of a person's places to someone else. */
export function replacement(engines: readonly EngineWithReplacers[]) {
  // Every page call and task opens all modules, so the engines' code is loaded only when it is used.
  async function open(services: Services) {
    const replacers = lazily(() => gather(engines, (engine) => engine.replacers(services)));
    return { replacers, runs: (await import('./runs')).createRuns(services, replacers) };
  }

  return {
    callPrefixes: ['replacement/'],
    async calls(services) {
      const { replacers, runs } = await open(services);
      return [(await import('./calls')).createReplacementCalls(services, replacers, runs)];
    },
    async tasks(services) {
      const { replacementTask } = await import('./tasks');
      return [
        replacementTask.handledBy(async ({ person, version }) =>
          (await open(services)).runs.runStep(toAccountId(person), version),
        ),
      ];
    },
    jobs: [{ name: 'replacements', when: 'hourly', run: async (services) => (await open(services)).runs.tidy() }],
    changeWords: async () => [(await import('./audit')).replacementWords],
  } satisfies Module;
}
