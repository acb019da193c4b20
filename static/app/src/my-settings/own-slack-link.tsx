import { type FormEvent, type ReactElement, useState } from 'react';
import type { CodeOwnerView, LinkView } from '../../../../src/app/contract';
import { useAnswer, useChange } from '../api';
import { useNavigation } from '../frame/navigation';
import { Avatar } from '../people/avatar';
import { linkTexts as texts } from '../texts/my-settings';
import { formatInstant } from '../ui/dates';
import { Facts } from '../ui/facts';
import { Answered, Outcome, Refusal } from '../ui/feedback';
import { PlainButton } from '../ui/plain-button';
import { refusalAt } from '../ui/refusals';
import { TextField } from '../ui/text-field';

/**
 * Returns the code from the link that `/baton link` sends. The code only prefills the field, and the viewer must still
 * confirm its owner.
 */
export function useLinkedCode(): string | undefined {
  const [part, code] = useNavigation().below;
  return part === 'link' ? code : undefined;
}

export function OwnSlackLink(): ReactElement {
  const linkedCode = useLinkedCode();
  return (
    <Answered query={useAnswer('link/get')} what={texts.loading}>
      {({ link, slackConnected }) => {
        if (link !== undefined) return <LinkedAccount link={link} />;
        return slackConnected ? (
          <CodeForm key={linkedCode} linkedCode={linkedCode} />
        ) : (
          <p className="subtle">{texts.noSlack}</p>
        );
      }}
    </Answered>
  );
}

/** Only measures the sentence that names the site's command, until that has loaded. */
const USUAL_COMMAND = '/baton';

function CodeForm({ linkedCode = '' }: { linkedCode?: string }): ReactElement {
  const { data: names } = useAnswer('slack/names');
  const check = useChange('link/look');
  const [code, setCode] = useState(linkedCode);
  if (check.data?.ok) return <ConfirmOwner owner={check.data.value} code={code} back={check.reset} />;

  function send(event: FormEvent): void {
    event.preventDefault();
    check.mutate({ code });
  }
  return (
    <form onSubmit={send}>
      <p className={names?.ok ? 'secondary' : 'keeps-room'}>
        {texts.intro(names?.ok ? names.value.command : USUAL_COMMAND)}
      </p>
      <TextField
        label={texts.code}
        width="medium"
        hint={texts.codeHint}
        error={refusalAt(check.data, 'code')}
        autoComplete="off"
        spellCheck={false}
        maxLength={20}
        value={code}
        onChange={setCode}
      />
      <Outcome change={check} what={texts.checkFailed} inputs={['code']} />
      <div className="actions">
        <PlainButton appearance="primary" type="submit" isBusy={check.isPending} disabled={code.trim() === ''}>
          {texts.continue}
        </PlainButton>
      </div>
    </form>
  );
}

type OwnerProps = { owner: CodeOwnerView; code: string; back: () => void };

/** Shows who owns the code. If the viewer linked someone else's code, that person could decide in the viewer's name. */
function ConfirmOwner({
  owner: { name, handle, workspace, picture, calledHere },
  code,
  back,
}: OwnerProps): ReactElement {
  const link = useChange('link/enter', { done: texts.linked, updates: 'link/get' });
  return (
    <>
      <p>
        <Avatar name={name} picture={picture} />{' '}
        <strong>{texts.question(handle === undefined ? name : `${name} (@${handle})`, workspace)}</strong>
      </p>
      {calledHere === undefined ? null : <Refusal reason={texts.otherName(calledHere)} />}
      <p className="field">{texts.ownCodeOnly}</p>
      <Outcome change={link} what={texts.linkFailed} />
      <div className="actions">
        <PlainButton appearance="primary" isBusy={link.isPending} onClick={() => link.mutate({ code })}>
          {texts.link}
        </PlainButton>
        <PlainButton disabled={link.isPending} onClick={back}>
          {texts.notMe}
        </PlainButton>
      </div>
    </>
  );
}

function LinkedAccount({
  link: { user, workspace, trust, since },
}: {
  link: NonNullable<LinkView['link']>;
}): ReactElement {
  const remove = useChange('link/remove', {
    done: texts.removed,
    updates: 'link/get',
  });
  return (
    <div>
      <p>{texts.linkedIn(workspace)}</p>
      <Facts items={[trust === 'verified' ? texts.byYou : texts.byAdmin, formatInstant(since), texts.memberId(user)]} />
      <Outcome change={remove} what={texts.removeFailed} />
      <div className="actions">
        <PlainButton isBusy={remove.isPending} onClick={() => remove.mutate()}>
          {texts.remove}
        </PlainButton>
      </div>
    </div>
  );
}
