import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { PoolSummary, RuleCounts, RuleInput, TableView } from '../../../../../src/assignments/settings/contract';
import { type FormPart, isWithin } from '../../form/part';
import { DragHandle, type Reorder } from '../../form/reorder';
import { useOpen } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { SentenceCard } from '../../sentence/cards';
import { ruleModes, rulesTexts, ruleCardTexts as texts } from '../../texts/rules';
import { formatIsoDate } from '../../ui/dates';
import { Menu } from '../../ui/menu';
import { unlessUnfinished } from '../../ui/unfinished';
import { Notice } from '../notice';
import { hasOwnName } from './draft';
import { OnCallHint } from './on-call-hint';
import { RuleChoices } from './rule-choices';
import { RuleSentence } from './rule-sentence';
import type { TableEditor } from './table-editor';
import { useFactNames } from './vocabulary';

type Props = {
  view: TableView;
  editor: TableEditor;
  pools: readonly PoolSummary[];
  counts: RuleCounts | undefined;
  part: FormPart<RuleInput>;
  rowKey: number;
  index: number;
  reorder: Reorder;
  moveTo: (index: number) => void;
};

/** Shows a rule as a name and a sentence, with its problems. */
export function RuleCard({ view, editor, pools, counts, part, rowKey, index, reorder, moveTo }: Props): ReactElement {
  const { draft } = editor;
  const open = useOpen();
  const fields = useFactNames();
  const { value: rule, path } = part;
  const [showsChoices, setShowsChoices] = useState(false);
  const shadowName = nameInShadow(view, rowKey);
  const choices = { isOpen: showsChoices, toggle: () => setShowsChoices(!showsChoices) };
  const rulesBelow = draft.rows.length - 1 - index;
  const isHere = ({ field }: { field: string }): boolean => isWithin(field, path);

  // These show at once, because a rule can be published before it is checked.
  const channelNotes = pools.flatMap(({ id, channelNote }) => {
    const isNew = namesPool(rule, id) && !view.table.rules.some((published) => namesPool(published, id));
    return isNew && channelNote !== undefined ? [channelNote] : [];
  });
  const warnings = editor.warnings.filter(
    (warning) => isHere(warning) && !pools.some(({ channelNote }) => channelNote === warning.text),
  );

  const pool = pools.find(({ id, maySee }) => id === rule.pool && maySee);
  const opening = [
    { label: texts.rename, choose: () => editor.open(`${path}.name`) },
    { label: texts.changeMode, choose: () => editor.open(`${path}.mode`) },
    pool !== undefined && { label: texts.openPool(pool.name), choose: () => void open(to.pool(pool.id)) },
  ];
  const arranging = [
    index > 0 && { label: texts.up, choose: () => moveTo(index - 1) },
    rulesBelow > 1 && { label: texts.down, choose: () => moveTo(index + 1) },
    { label: texts.duplicate, choose: () => editor.addRule(rule, index + 1) },
    { label: texts.remove, choose: () => editor.replace({ ...draft, rows: draft.rows.toSpliced(index, 1) }) },
  ];
  const items = [...opening, ...(rulesBelow > 0 ? arranging : [])].map(
    (item) => item && { ...item, choose: unlessUnfinished(item.choose) },
  );
  const tools = (
    <>
      {rule.mode === 'automatic' ? null : <Lozenge>{ruleModes[rule.mode].label}</Lozenge>}
      <Menu name={texts.menu(index + 1)} items={items} />
    </>
  );
  return (
    <SentenceCard
      {...reorder.item(index)}
      aria-label={rulesTexts.rule(index + 1)}
      number={index + 1}
      name={hasOwnName(rule, fields) ? rule.name : undefined}
      handle={rulesBelow > 0 && <DragHandle label={rulesTexts.move(index + 1)} {...reorder.handle(index)} />}
      note={
        rowKey < 0 ? undefined : (
          <Count counts={counts} name={rule.name} choices={shadowName === undefined ? undefined : choices} />
        )
      }
      tools={tools}
    >
      <RuleSentence view={view} part={part} pools={pools} isNew={rowKey < 0} isFirst={index === 0} />
      <OnCallHint rule={rule} />
      {channelNotes.map((text) => (
        <Notice key={text} text={text} />
      ))}
      {warnings.map(({ field, text, hiddenBy }) => (
        <Notice key={`${field} ${text}`} text={text}>
          {hiddenBy === undefined || rulesBelow === 0 ? null : (
            <Button spacing="compact" onClick={() => moveTo(hiddenBy)}>
              {texts.moveAbove(hiddenBy + 1)}
            </Button>
          )}
        </Notice>
      ))}
      {showsChoices && shadowName !== undefined ? <RuleChoices space={view.space.key} rule={shadowName} /> : null}
    </SentenceCard>
  );
}

const namesPool = ({ pool, fallbackPool }: RuleInput, id: string): boolean => pool === id || fallbackPool === id;

/** The name of the published rule, if it only records its choices. */
function nameInShadow({ table, space }: TableView, rowKey: number): string | undefined {
  const rule = table.rules[rowKey];
  if (rule === undefined || rule.notYet || rule.mode === 'off') return undefined;
  return rule.mode === 'shadow' || space.isShadow ? rule.name : undefined;
}

/** With `choices`, the count opens the list of what shadow mode recorded. */
type CountProps = Pick<Props, 'counts'> & { name?: string; choices?: { isOpen: boolean; toggle: () => void } };

function Count({ counts, name, choices }: CountProps): ReactNode {
  if (counts === undefined) return null;
  const count = counts.rules.find((each) => each.name === name)?.count ?? 0;
  const text = counts.since && texts.count(count, formatIsoDate(counts.since));
  const hint = text && texts.countHint;
  if (choices === undefined)
    return (
      <span className="secondary" title={hint}>
        {text}
      </span>
    );
  return (
    <button type="button" className="link" title={hint} aria-expanded={choices.isOpen} onClick={choices.toggle}>
      {text ?? texts.choices.open}
    </button>
  );
}
