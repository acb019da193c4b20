import { Checkbox } from '@atlaskit/checkbox';
import Lozenge from '@atlaskit/lozenge';
import { type ComponentProps, type ReactElement, useRef } from 'react';
import { flushSync } from 'react-dom';
import type { CustomText, Fault, TemplateView } from '../../../../../src/app/contract';
import { templatesTexts } from '../../texts/templates';
import { type Option, SelectField } from '../../ui/field';
import { TextAreaField } from '../../ui/text-area-field';
import { TextField } from '../../ui/text-field';
import styles from './templates.module.css';

const texts = templatesTexts.fields;

type Path = keyof typeof texts.labels;

type Props = {
  template: TemplateView;
  text: CustomText;
  faults: readonly Fault[];
  onChange: (text: CustomText) => void;
};
type InputProps = Required<Pick<ComponentProps<typeof TextField>, 'id' | 'label' | 'onChange'>> & {
  error?: string;
  onFocus: () => void;
};

export const inputId = (path: Path): string => `template-${path}`;

/** Common languages. An imported file can name any other. */
const LANGUAGES = 'cs da de en es et fi fr hu is it ja ko nb nl pl pt ro ru sk sv th tr uk vi zh'.split(' ');

function languageOptions(): Option[] {
  const names = new Intl.DisplayNames('en', { type: 'language' });
  return LANGUAGES.map((value) => ({ value, label: names.of(value) ?? value })).sort((one, other) =>
    one.label.localeCompare(other.label),
  );
}

function withValue(text: CustomText, path: Path, value: string): CustomText {
  const [, ofEmail] = path.split('.');
  return ofEmail && text.email ? { ...text, email: { ...text.email, [ofEmail]: value } } : { ...text, [path]: value };
}

export function Fields({ template, text, faults, onChange }: Props): ReactElement {
  const { email, ...shared } = text;
  const focused = useRef<Path>('body');

  function propsOf(path: Path): InputProps {
    const problem = faults.find(({ field }) => field === path)?.problem;
    return {
      id: inputId(path),
      label: texts.labels[path],
      error: problem && texts.fault(texts.labels[path], problem),
      onChange: (value) => onChange(withValue(text, path, value)),
      onFocus() {
        focused.current = path;
      },
    };
  }

  /** Inserts a variable at the cursor of the last focused input. A flag is wrapped around the selected text. */
  function insert({ name, isFlag }: TemplateView['variables'][number]): void {
    const input = document.getElementById(inputId(focused.current));
    if (!(input instanceof HTMLInputElement || input instanceof HTMLTextAreaElement)) return;
    const { value } = input;
    const [start, end] = [input.selectionStart ?? 0, input.selectionEnd ?? 0];
    const before = `${value.slice(0, start)}${isFlag ? `{{#${name}}}${value.slice(start, end)}` : `{{${name}}}`}`;
    const after = `${isFlag ? `{{/${name}}}` : ''}${value.slice(end)}`;
    flushSync(() => onChange(withValue(text, focused.current, `${before}${after}`)));
    input.focus();
    input.setSelectionRange(before.length, before.length);
  }

  function toggleEmail(): void {
    focused.current = 'body';
    onChange(email === undefined ? { ...shared, email: { label: text.label, body: text.body } } : shared);
  }

  return (
    <>
      {template.hasLabel ? <TextField {...propsOf('label')} value={text.label} /> : null}
      <TextAreaField {...propsOf('body')} hint={texts.markup} minimumRows={4} value={text.body} />
      {template.only === undefined ? (
        <div className="field">
          <Checkbox label={texts.ownEmail} isChecked={email !== undefined} onChange={toggleEmail} />
        </div>
      ) : null}
      {email && (
        <>
          <TextField {...propsOf('email.label')} value={email.label} />
          <TextAreaField {...propsOf('email.body')} minimumRows={4} value={email.body} />
        </>
      )}
      <SelectField
        label={texts.language}
        hint={texts.languageHint}
        options={languageOptions()}
        value={text.language ?? 'en'}
        unlisted={text.language}
        onChange={(language) => onChange({ ...text, language: language === 'en' ? undefined : language })}
      />
      {template.variables.length === 0 ? null : (
        <Variables variables={template.variables} isEnglish={text.language === undefined} insert={insert} />
      )}
    </>
  );
}

type VariablesProps = Pick<TemplateView, 'variables'> & {
  isEnglish: boolean;
  insert: (variable: TemplateView['variables'][number]) => void;
};

function Variables({ variables, isEnglish, insert }: VariablesProps): ReactElement {
  const example = variables.find(({ name }) => name === 'due')?.name ?? variables[0]?.name;
  return (
    <section className={styles.variables} aria-label={texts.variables}>
      <h2>{texts.variables}</h2>
      <p className="subtle">{texts.howTo(example)}</p>
      <ul>
        {variables.map((variable) => (
          <li key={variable.name}>
            <button
              type="button"
              className="link"
              aria-label={texts.insert(variable.name)}
              onClick={() => insert(variable)}
            >
              <code>{`{{${variable.isFlag ? '#' : ''}${variable.name}}}`}</code>
            </button>
            <span className="secondary">
              {variable.description} {variable.isEnglish && !isEnglish && <Lozenge>{texts.inEnglish}</Lozenge>}
            </span>
          </li>
        ))}
      </ul>
      {variables.some(({ name }) => name === 'assignee') && <p className="subtle">{texts.fieldAccess}</p>}
    </section>
  );
}
