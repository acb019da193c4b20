import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { query } from '../../api';
import { RARELY_RELOADED } from '../../polling/polled';
import { ShadowChoices } from '../../settings/switches/switch-impact';
import { ruleCardTexts } from '../../texts/rules';
import { Answered } from '../../ui/feedback';
import styles from './rules.module.css';

const texts = ruleCardTexts.choices;

/** Lists whom the rule with this name chose in shadow mode. */
export function RuleChoices({ space, rule }: { space: string; rule: string }): ReactElement {
  const preview = useQuery({ ...query('routing/preview-switch', { space }), ...RARELY_RELOADED, gcTime: 0 });
  return (
    <div className={styles.choices}>
      <Answered query={preview} what={texts.what}>
        {({ choices, tested }) => {
          const own = choices.filter((choice) => choice.rule === rule);
          if (own.length === 0) return <p className="secondary">{texts.none}</p>;
          return (
            <>
              <ShadowChoices choices={own} />
              <p className="subtle">{texts.about(tested)}</p>
            </>
          );
        }}
      </Answered>
    </div>
  );
}
