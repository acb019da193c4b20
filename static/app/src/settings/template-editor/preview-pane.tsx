import { Checkbox } from '@atlaskit/checkbox';
import { keepPreviousData, type UseQueryResult, useQuery } from '@tanstack/react-query';
import { type ReactElement, useEffect, useState } from 'react';
import type {
  Answer,
  CustomText,
  Fault,
  MessagePreview,
  TemplatePreview,
  TemplateView,
} from '../../../../../src/app/contract';
import { query } from '../../api';
import { templatesTexts } from '../../texts/templates';
import { Loaded } from '../../ui/feedback';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { parseSubject } from '../definitions/subject';
import { Body } from './preview-body';
import styles from './templates.module.css';

const texts = templatesTexts.preview;

const DEBOUNCE_MS = 400;

function useDebounced<T>(value: T): T {
  const [settled, settle] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => settle(value), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

type PreviewState = {
  result: UseQueryResult<Answer<TemplatePreview>>;
  faults: readonly Fault[];
  shown: Readonly<Record<string, boolean>>;
  show: (name: string, isOn: boolean) => void;
};

/** The app renders the preview, using the same code that renders real messages. */
export function usePreview(id: string, text: CustomText, entered: string): PreviewState {
  const [shown, setShown] = useState<Record<string, boolean>>({});
  const subject = parseSubject(useDebounced(entered));
  const result = useQuery({
    ...query('templates/preview', { id, text: useDebounced(text), subject, shown }),
    placeholderData: keepPreviousData,
  });
  const faults = result.data?.ok === false ? (result.data.faults ?? []) : [];
  return { result, faults, shown, show: (name, isOn) => setShown({ ...shown, [name]: isOn }) };
}

type Props = { template: TemplateView; preview: PreviewState; subject: string; setSubject: (entered: string) => void };

export function PreviewPane({
  template,
  preview: { result, faults, shown, show },
  subject,
  setSubject,
}: Props): ReactElement {
  const [lastValid, keep] = useState<TemplatePreview>();
  if (result.data?.ok && result.data.value !== lastValid) keep(result.data.value);
  const { messages = [], conditions = [] } = lastValid ?? {};
  return (
    <section aria-label={texts.title}>
      {template.hasSubject ? (
        <TextField
          label={texts.subject}
          placeholder={texts.placeholder}
          hint={texts.examples}
          error={refusalAt(result.data, 'subject')}
          value={subject}
          onChange={setSubject}
        />
      ) : null}
      <Loaded query={result} what={texts.what}>
        {() => messages.map((message) => <Message key={message.surface} message={message} />)}
      </Loaded>
      {faults.length === 0 ? null : <p className="field subtle">{texts.lastValid}</p>}
      {conditions.length === 0 ? null : (
        <fieldset className={styles.conditions}>
          <legend className="label">{texts.optional}</legend>
          {conditions.map(({ name, isOn }) => (
            <Checkbox
              key={name}
              label={template.variables.find((each) => each.name === name)?.description ?? name}
              isChecked={shown[name] ?? isOn}
              onChange={(event) => show(name, event.currentTarget.checked)}
            />
          ))}
        </fieldset>
      )}
    </section>
  );
}

function Message({
  message: { surface, headline, body, excerpt, facts, actions, isTitlesOnly },
}: {
  message: MessagePreview;
}): ReactElement {
  const isSlack = surface === 'slack';
  return (
    <section className={styles.message} aria-label={texts.surfaces[surface]}>
      <h2>{texts.surfaces[surface]}</h2>
      <div className="card">
        {headline === '' ? null : (
          <p>
            {isSlack ? null : <span className="secondary">{texts.emailSubject} </span>}
            <strong>{headline}</strong>
          </p>
        )}
        {body.length === 0 ? null : <Body lines={body} isSlack={isSlack} />}
        {excerpt === '' ? null : <blockquote>{excerpt}</blockquote>}
        {facts.length === 0 ? null : <p className="subtle">{facts.join(isSlack ? ' · ' : '\n')}</p>}
        {actions.length === 0 ? null : (
          <p className={isSlack ? styles.buttons : styles.link}>
            {actions.map((action) => (
              <span key={action}>{action}</span>
            ))}
          </p>
        )}
      </div>
      {isTitlesOnly ? <p className="field subtle">{texts.titlesOnly}</p> : null}
    </section>
  );
}
