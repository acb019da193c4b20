import { ListField, NumberField, OptionalPart, PeopleField, TypeField } from '../../form/fields';
import { member, type Part } from '../../form/part';
import { newRule, type Quorum, type Rule, withQuorumType } from './form';
import { QUORUMS, RULES } from './summary';

/** A vote counts voters, not decisions of certain people. */
const VOTE_QUORUMS = QUORUMS.filter(({ value }) => value !== 'named' && value !== 'any-of');

/** How many approvals a step needs. */
export function QuorumFields({ part, isVote }: { part: Part<Quorum>; isVote: boolean }) {
  const { value } = part;
  return (
    <>
      <TypeField
        part={part}
        label={isVote ? 'The vote closes when this many have voted' : 'How many must approve'}
        options={isVote ? VOTE_QUORUMS : QUORUMS}
        create={(type) => withQuorumType(value, type)}
      />
      {value.type === 'any-of' ? (
        <ListField
          part={member({ ...part, value }, 'rules')}
          label="One of these is enough"
          item="rule"
          create={() => newRule('any')}
        >
          {(rule) => (
            <>
              <TypeField part={rule} label="Rule" options={RULES} create={newRule} />
              <RuleDetails part={rule} />
            </>
          )}
        </ListField>
      ) : (
        <RuleDetails part={{ ...part, value }} />
      )}
      {isVote ? null : (
        <OptionalPart part={member(part, 'fail')} label="So many rejections fail the step" create={() => 1}>
          {(fail) => (
            <NumberField
              part={fail}
              label="Rejections"
              hint="Without this, it fails as soon as it can no longer be approved."
              min={1}
              max={100}
            />
          )}
        </OptionalPart>
      )}
    </>
  );
}

function RuleDetails({ part }: { part: Part<Rule> }) {
  const { value } = part;
  switch (value.type) {
    case 'all':
    case 'any':
    case 'all-responded':
      return null;
    case 'number':
      return <NumberField part={member({ ...part, value }, 'pass')} label="How many" min={1} max={100} />;
    case 'percent':
      return (
        <NumberField
          part={member({ ...part, value }, 'percent')}
          label="Percentage"
          hint="Rounded up to whole people; whoever abstains is not counted."
          min={1}
          max={100}
          unit="%"
        />
      );
    case 'named':
      return (
        <PeopleField
          part={member({ ...part, value }, 'people')}
          label="Each of these people"
          hint="They must be among those whom the step asks."
        />
      );
  }
}
