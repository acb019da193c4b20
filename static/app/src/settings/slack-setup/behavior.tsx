import Button from '@atlaskit/button/new';
import Checkbox from '@atlaskit/checkbox';
import { type ReactNode, useId, useState } from 'react';
import type { SlackSettings, SlackView } from '../../../../../src/app/contract';
import { useSlackChange } from '../../api';
import { useUnsaved } from '../../frame/navigation';
import { slackTexts } from '../../texts/slack';
import { Outcome } from '../../ui/feedback';
import { RadioField } from '../../ui/radio-field';
import { refusalAt } from '../../ui/refusals';
import { SegmentedField } from '../../ui/segmented-field';
import { Mechanism } from '../preferences/mechanism';
import { DefaultChannel } from './channel-field';
import styles from './slack.module.css';

const texts = slackTexts.messages;

type Key = keyof SlackSettings;
type SwitchKey = { [K in Key]: SlackSettings[K] extends boolean ? K : never }[Key];

/** The text of each on/off setting. The switches appear in this order. `whileOn` follows the note of one that is on. */
const SWITCHES: Record<SwitchKey, { label: string; note: string; whileOn?: string }> = texts.switches;

/** The settings for what Slack messages offer, and for where approvers are asked by default. */
export function Behavior({ slack }: { slack: SlackView }) {
  const { settings, connections } = slack;
  const [draft, setDraft] = useState(settings);
  const save = useSlackChange('slack/save-settings', texts.saved);
  const isUnsaved = (Object.keys(settings) as Key[]).some((key) => draft[key] !== settings[key]);
  useUnsaved(isUnsaved);
  const explainsMode = draft.delivery === 'both' || draft.delivery !== settings.delivery;

  return (
    <>
      <section className={styles.group}>
        <h2>{texts.delivery}</h2>
        <div className={styles.delivery}>
          <Mechanism />
          <div className={styles.mode}>
            <SegmentedField
              label={texts.mode}
              error={refusalAt(save.data, 'delivery')}
              options={MODES}
              value={draft.delivery}
              onChange={(delivery) => setDraft({ ...draft, delivery })}
            />
            {explainsMode && <p className="subtle">{texts.modes[draft.delivery].about}</p>}
            {draft.delivery !== 'direct' && <p className="subtle">{texts.modeScope}</p>}
          </div>
          {connections.map((each) => (
            <DefaultChannel key={each.teamId} connection={each} isOnly={connections.length === 1} />
          ))}
        </div>
      </section>
      <section className={styles.group}>
        <h2>{texts.inMessages}</h2>
        <div>
          {(Object.keys(SWITCHES) as SwitchKey[]).map((key) => (
            <Switch
              key={key}
              label={SWITCHES[key].label}
              isOn={draft[key]}
              onChange={(isOn) => setDraft({ ...draft, [key]: isOn })}
            >
              {SWITCHES[key].note} {draft[key] && SWITCHES[key].whileOn}
            </Switch>
          ))}
        </div>
      </section>
      <Outcome change={save} what={texts.notSaved} inputs={['delivery']} />
      {isUnsaved && (
        <div className={styles.line}>
          <Button appearance="primary" onClick={() => save.mutate(draft)} isLoading={save.isPending}>
            {slackTexts.save}
          </Button>
          <p className="subtle">{texts.unsaved}</p>
        </div>
      )}
    </>
  );
}

type SwitchProps = { label: string; isOn: boolean; onChange: (isOn: boolean) => void; children: ReactNode };

function Switch({ label, isOn, onChange, children }: SwitchProps) {
  const noteId = useId();
  return (
    <div className={styles.explained}>
      <Checkbox
        label={label}
        aria-describedby={noteId}
        isChecked={isOn}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      <p className="secondary" id={noteId}>
        {children}
      </p>
    </div>
  );
}

type Mode = SlackSettings['delivery'];
type ModeProps = { id?: string; error: string | undefined; value: Mode; onChange: (mode: Mode) => void };

const MODES = (['direct', 'channel', 'both'] as const).map((value) => ({ value, ...texts.modes[value] }));

export const DeliveryModeField = (field: ModeProps) => <RadioField {...field} label={texts.sendTo} options={MODES} />;
