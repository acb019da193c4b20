import Button from '@atlaskit/button/new';
import Checkbox from '@atlaskit/checkbox';
import { type FormEvent, type ReactNode, useId, useState } from 'react';
import type { SlackSettings, SlackView } from '../../../../../src/app/contract';
import { useChange, useSlackChange } from '../../api';
import { changedMembers } from '../../form/changed';
import { useUnsaved } from '../../frame/navigation';
import { slackTexts } from '../../texts/slack';
import { Outcome } from '../../ui/feedback';
import { RadioField } from '../../ui/radio-field';
import { refusalAt } from '../../ui/refusals';
import { SegmentedField } from '../../ui/segmented-field';
import { Mechanism } from '../preferences/mechanism';
import { DefaultChannel } from './channel-field';
import { SampleRequest } from './sample-request';
import styles from './slack.module.css';
import { SteadyText } from './steady-text';

const texts = slackTexts.messages;

type Key = keyof SlackSettings;
type SwitchKey = { [K in Key]: SlackSettings[K] extends boolean ? K : never }[Key];

type SwitchTexts = { label: string; note: string; otherNote?: string };

/** The text of each on/off setting. The switches appear in this order. */
const SWITCHES: Record<SwitchKey, SwitchTexts> = texts.switches;

const showsOtherNote = (key: SwitchKey, { actionButtons, titlesOnly }: SlackSettings): boolean =>
  (key === 'actWithoutLogin' && !actionButtons) || (key === 'titlesOnly' && titlesOnly);

/**
 * The settings for where approvers are asked by default, and for what Slack messages offer. The latter need no
 * workspace, so that Titles only can hold from the first message.
 */
export function Behavior({ slack: { settings, connections } }: { slack: SlackView }) {
  const switches = useSettingsForm(settings);
  const mode = useMode(settings.delivery);
  useUnsaved(switches.isUnsaved);
  const hasWorkspace = connections.length > 0;

  return (
    <>
      {hasWorkspace && (
        <section className={styles.group}>
          <h2>{texts.delivery}</h2>
          <div className={styles.delivery}>
            <Mechanism />
            <ModeField mode={mode} />
            {connections.map((each) => (
              <DefaultChannel
                key={each.teamId}
                connection={each}
                isOnly={connections.length === 1}
                onChosen={mode.saveAgain}
              />
            ))}
          </div>
        </section>
      )}
      <section className={styles.group}>
        <h2>{texts.inMessages}</h2>
        <div className={styles.messages}>
          <form onSubmit={switches.send} aria-label={texts.inMessages}>
            {(Object.keys(SWITCHES) as SwitchKey[]).map((key) => (
              <Switch
                key={key}
                {...SWITCHES[key]}
                showsOther={showsOtherNote(key, switches.draft)}
                isOn={switches.draft[key]}
                onChange={(isOn) => switches.edit({ [key]: isOn })}
              />
            ))}
            <div className={styles.saveRoom}>
              <SaveLine
                form={switches}
                isPrimary={hasWorkspace}
                note={hasWorkspace ? texts.unsaved : texts.notYetSaved}
              />
            </div>
          </form>
          <div>
            <SampleRequest caption={texts.sample} settings={switches.draft} />
            <p className={`secondary ${styles.belowSample}`} aria-live="polite">
              {switches.draft.titlesOnly && texts.despiteTitlesOnly}
            </p>
          </div>
        </div>
      </section>
    </>
  );
}

/** Saves the mode at once, like the channel below it. A mode that needs a channel stays chosen, and is saved with one. */
function useMode(saved: Mode) {
  const save = useChange('slack/save-settings', { done: texts.modeSaved, updates: 'slack/get', isInOrder: true });
  const needsChannel = refusalAt(save.data, 'delivery') !== undefined;
  const chosen = (save.variables as Partial<SlackSettings> | undefined)?.delivery ?? saved;
  return {
    save,
    needsChannel,
    value: save.isPending || needsChannel ? chosen : saved,
    saveAgain(): void {
      if (needsChannel) save.repeat();
    },
  };
}

const ModeField = ({ mode: { save, needsChannel, value } }: { mode: ReturnType<typeof useMode> }): ReactNode => (
  <div className="field">
    <span className="label" aria-hidden>
      {texts.mode}
    </span>
    <p aria-live="polite">
      <SteadyText text={effectOf(value)} alternatives={MODES.map((each) => effectOf(each.value))} />
    </p>
    <SegmentedField
      label={texts.mode}
      isLabelHidden
      options={MODES}
      value={value}
      onChange={(delivery) => save.mutate({ delivery })}
    />
    <p className="error" aria-live="assertive">
      <SteadyText text={needsChannel ? texts.needsChannel : ''} alternatives={[texts.needsChannel]} />
    </p>
    <Outcome change={save} what={texts.notSaved} inputs={['delivery']} />
  </div>
);

/** Holds only the admin's own edits, so that the other settings follow what a colleague saves. */
function useSettingsForm(settings: SlackSettings) {
  const [edits, setEdits] = useState<Partial<SlackSettings>>({});
  const save = useSlackChange('slack/save-settings', texts.saved);
  const changed = changedMembers(settings, edits);
  // Once an edit is stored, it is no longer the admin's own, unless it undoes a save whose outcome isn't known yet.
  const sinceSave = save.isPending || save.isError ? changedMembers(save.variables as typeof edits, edits) : {};
  const own = { ...sinceSave, ...changed };
  if (Object.keys(own).length < Object.keys(edits).length) setEdits(own);
  return {
    draft: { ...settings, ...changed },
    save,
    isUnsaved: save.isPending || Object.keys(changed).length > 0,
    edit: (edit: Partial<SlackSettings>): void => setEdits({ ...own, ...edit }),
    send(event: FormEvent): void {
      event.preventDefault();
      save.mutate(changed);
    },
  };
}

type SaveLineProps = { form: ReturnType<typeof useSettingsForm>; isPrimary: boolean; note: string };

/** Without an unsaved edit, there is no failure to show either: a save that lost its answer has then arrived. */
const SaveLine = ({ form: { isUnsaved, save }, isPrimary, note }: SaveLineProps): ReactNode =>
  isUnsaved && (
    <div className={styles.save}>
      <Outcome change={save} what={texts.notSaved} />
      <div className={styles.line}>
        <Button type="submit" appearance={isPrimary ? 'primary' : 'default'} isLoading={save.isPending}>
          {slackTexts.save}
        </Button>
        <p className="subtle">{note}</p>
      </div>
    </div>
  );

type SwitchProps = SwitchTexts & { showsOther: boolean; isOn: boolean; onChange: (isOn: boolean) => void };

function Switch({ label, note, otherNote, showsOther, isOn, onChange }: SwitchProps) {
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
        <SteadyText text={(showsOther && otherNote) || note} alternatives={[note, otherNote ?? '']} />
      </p>
    </div>
  );
}

type Mode = SlackSettings['delivery'];
type ModeProps = { id?: string; error: string | undefined; value: Mode; onChange: (mode: Mode) => void };

const MODES = (['direct', 'channel', 'both'] as const).map((value) => ({ value, ...texts.modes[value] }));

const effectOf = (mode: Mode): string =>
  mode === 'direct' ? texts.directScope : `${texts.modes[mode].about} ${texts.modeScope}`;

export const DeliveryModeField = (field: ModeProps) => <RadioField {...field} label={texts.sendTo} options={MODES} />;
