import type { ReactElement } from 'react';
import type { RuleDestination, SwitchPosition, SwitchPreview, SwitchView } from '../../../../../src/app/contract';
import { usePeople } from '../../people/people';
import { switchesTexts as texts } from '../../texts/switches';
import layout from '../../ui/layout.module.css';
import { Table } from '../../ui/table';
import styles from './switches.module.css';

type Props = { target: Pick<SwitchView, 'kind' | 'position'>; wanted: SwitchPosition; preview: SwitchPreview };

/** Shows how changing a switch would affect open work, and new work similar to the most recent items. */
export function SwitchImpact(props: Props): ReactElement {
  const { target, wanted, preview } = props;
  const effects = effectsOnOpenWork(props);
  return (
    <>
      {effects.length === 0 ? null : (
        <ul className={layout.bullets}>
          {effects.map((effect) => (
            <li key={effect}>{effect}</li>
          ))}
        </ul>
      )}
      {preview.tested === 0 ? (
        <p className="secondary">{texts.untested}</p>
      ) : (
        <section>
          <h3>{texts.tested(preview.tested, preview.spaces)}</h3>
          <div className={styles.sides}>
            <Side title={texts.before} position={target.position} preview={preview} />
            <Side title={texts.after} position={wanted} preview={preview} />
          </div>
        </section>
      )}
      {wanted === 'on' && preview.choices.length > 0 ? <ShadowChoices choices={preview.choices} /> : null}
    </>
  );
}

function effectsOnOpenWork({ target: { kind }, wanted, preview }: Props): readonly string[] {
  if (wanted === 'on') return [texts.resumes];
  const { offered, waiting } = preview.open;
  const ofOffers = kind === 'space' && wanted === 'off' ? texts.offersEnd : texts.offersStay;
  const ofWaiting = kind === 'pool' && wanted === 'off' ? texts.waitingMoves : texts.waitingEnds;
  return [offered.count > 0 ? ofOffers(offered) : [], waiting.count > 0 ? ofWaiting(waiting) : []].flat();
}

function classNameOf({ pool, isShadow }: RuleDestination): string | undefined {
  if (pool === undefined) return styles.off;
  return isShadow ? styles.shadow : styles.on;
}

const Side = ({
  title,
  position,
  preview,
}: {
  title: string;
  position: SwitchPosition;
  preview: SwitchPreview;
}): ReactElement => (
  <div>
    <p className="label">{title}</p>
    <ul aria-label={title}>
      {preview.destinations
        .filter(({ counts }) => counts[position] > 0)
        .map((each) => (
          <li key={`${each.pool} ${each.isShadow}`} className={classNameOf(each)}>
            {texts.destination(each, each.counts[position])}
            <span className={styles.bar} style={{ width: `${(100 * each.counts[position]) / preview.tested}%` }} />
          </li>
        ))}
    </ul>
  </div>
);

export function ShadowChoices({ choices }: Pick<SwitchPreview, 'choices'>): ReactElement {
  const people = usePeople(choices.flatMap(({ chosen, assignee }) => [chosen, assignee]));
  const nameOf = (id: string | undefined): string => (id === undefined ? texts.choices.none : people.nameOf(id));
  return (
    <section>
      <h3>{texts.choices.title}</h3>
      <Table
        rows={choices}
        keyOf={({ key }) => key}
        columns={[
          { title: texts.choices.item, cell: ({ key, title }) => `${key} ${title}` },
          {
            title: texts.choices.chosen,
            cell: ({ chosen }) => (chosen === undefined ? texts.choices.waits : nameOf(chosen)),
          },
          { title: texts.choices.assignee, cell: ({ assignee }) => nameOf(assignee) },
        ]}
      />
    </section>
  );
}
