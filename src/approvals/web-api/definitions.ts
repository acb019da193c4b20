import * as z from 'zod/mini';
import type { DeepReadonly } from '../../base/shared/parse';
import { SOURCE_TYPES } from '../../base/shared/steps/source-kinds';
import { withDescription } from '../../features/web-api/shapes';
import type { Definition, Scope, Terms } from '../core/definition';
import { spaceRef } from '../core/verdict/listing';
import { PAGE_SIZE } from './inputs';

const move = z.object({
  to: withDescription(z.string(), 'The status.'),
  via: withDescription(z.optional(z.string()), 'The name of the transition, if the action names one.'),
});

/** What a script needs to start a definition or to filter by it. It names no approvers. */
export const definitionAnswer = z.object({
  id: z.string(),
  name: z.string(),
  description: z.string(),
  version: z.number(),
  spaces: withDescription(
    z.optional(z.array(z.string())),
    'Where it can be started, such as `jira:FIN` or `confluence:POL`. Missing if everywhere.',
  ),
  automatic: withDescription(z.boolean(), 'It starts by itself when its condition becomes true.'),
  approvesByRule: withDescription(
    z.optional(z.literal(true)),
    'A start can close at once as approved, if the definition’s rule applies. Missing if it has no rule.',
  ),
  steps: z.array(
    z.object({
      name: z.string(),
      asks: withDescription(
        z.enum(SOURCE_TYPES),
        'Where its approvers come from. For `chosen`, a start must name them. For `table`, they depend on the value of a field.',
      ),
      together: withDescription(z.boolean(), 'It runs at the same time as the step before it.'),
      conditional: withDescription(z.boolean(), 'It is left out unless its condition is true.'),
      options: withDescription(z.optional(z.array(z.string())), 'Only if the step is a vote.'),
    }),
  ),
  tell: withDescription(
    z.optional(
      z.object({ people: z.array(z.string()), channel: z.optional(z.object({ id: z.string(), name: z.string() })) }),
    ),
    'The other people, and the Slack channel, that are told when it is approved. Missing if there are none.',
  ),
  moves: withDescription(
    z.optional(z.object({ onApproved: z.array(move), onRejected: z.array(move) })),
    'The actions that change the status of a work item, in their order. Missing if there are none.',
  ),
});
type DefinitionAnswer = DeepReadonly<z.output<typeof definitionAnswer>>;

/** Paginates by ID, so that renaming a definition between two calls neither repeats nor skips it. */
export function pageOfDefinitions(
  all: readonly Definition[],
  after = '',
): { definitions: readonly DefinitionAnswer[]; cursor?: string } {
  const rest = all.filter(({ id }) => id > after).sort((one, other) => (one.id < other.id ? -1 : 1));
  return {
    definitions: rest.slice(0, PAGE_SIZE).map(toDefinitionAnswer),
    cursor: rest.length > PAGE_SIZE ? rest[PAGE_SIZE - 1]?.id : undefined,
  };
}

const toDefinitionAnswer = ({
  id,
  name,
  description,
  version,
  scope,
  startWhen,
  steps,
  terms,
}: Definition): DefinitionAnswer => ({
  id,
  name,
  description,
  version,
  spaces: spacesIn(scope),
  automatic: startWhen !== undefined,
  approvesByRule: terms.approveWhen && true,
  steps: steps.map((step) => ({
    name: step.name,
    asks: step.asks.type,
    together: step.together,
    conditional: step.when !== undefined,
    options: step.vote?.options.map((option) => option.name),
  })),
  tell: toTellAnswer(terms.tell),
  moves: toMovesAnswer(terms),
});

function toMovesAnswer(terms: Terms): DefinitionAnswer['moves'] {
  const [onApproved, onRejected] = [movesIn(terms.onApproved), movesIn(terms.onRejected)];
  return onApproved.length + onRejected.length === 0 ? undefined : { onApproved, onRejected };
}

const movesIn = (actions: Terms['onApproved']): readonly z.output<typeof move>[] =>
  actions.flatMap((action) => (action.type === 'transition' ? [{ to: action.to, via: action.via }] : []));

const toTellAnswer = ({ people = [], channel }: Terms['tell'] = {}): DefinitionAnswer['tell'] =>
  people.length === 0 && channel === undefined ? undefined : { people, channel };

function spacesIn(scope: Scope): readonly string[] | undefined {
  if (scope.type === 'global') return undefined;
  return [
    ...scope.projects.map((container) => spaceRef({ kind: 'work-item', container })),
    ...scope.spaces.map((container) => spaceRef({ kind: 'page', container })),
  ];
}
