import { sourcesIn } from './approver-sources';

type Rule = { readonly type: string; readonly people?: readonly string[] };

type Step = {
  readonly asks: Rule;
  readonly instead?: Rule;
  readonly quorum: Rule & { readonly rules?: readonly Rule[] };
  readonly vote?: { readonly moderator?: string };
  readonly deadline?: { readonly escalate: readonly { readonly to: string }[] };
};

type Naming = {
  readonly steps: readonly Step[];
  readonly terms: { readonly tell?: { readonly people?: readonly string[] } };
};

/** `field` is a path in the definition, as in a fault. */
type NamedPerson = { readonly field: string; readonly accountId: string };

/** Every place where a definition or its draft names a person. */
export const namedPeople = ({ steps, terms }: Naming): readonly NamedPerson[] => [
  ...steps.flatMap((step, index) => namedInStep(`steps[${index}]`, step)),
  ...namedAt('terms.tell.people', terms.tell?.people),
];

const namedInStep = (path: string, { asks, instead, quorum, vote, deadline }: Step): readonly NamedPerson[] => [
  ...sourcesIn({ asks, instead }).flatMap((placed) => namedAt(`${path}.${placed.path}.people`, placed.source.people)),
  ...namedAt(`${path}.quorum.people`, quorum.people),
  ...(quorum.rules ?? []).flatMap(({ people }, index) => namedAt(`${path}.quorum.rules[${index}].people`, people)),
  ...namedAt(`${path}.vote.moderator`, [vote?.moderator]),
  ...(deadline?.escalate ?? []).flatMap(({ to }, index) => namedAt(`${path}.deadline.escalate[${index}].to`, [to])),
];

/** A draft has an empty ID where no person is chosen yet. */
const namedAt = (field: string, people: readonly (string | undefined)[] = []): readonly NamedPerson[] =>
  people.flatMap((accountId) => (accountId ? [{ field, accountId }] : []));
