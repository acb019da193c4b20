import Button from '@atlaskit/button/new';
import { type FormEvent, useState } from 'react';
import type { CodeOwnerView, LinkView } from '../../../../src/app/contract';
import { useAnswer, useChange } from '../api';
import { useNavigation } from '../frame/navigation';
import { Face } from '../people/face';
import { Answered, Outcome } from '../ui/feedback';
import { refusalAt } from '../ui/refusals';
import { TextField } from '../ui/text-field';
import { Instant } from '../ui/time';

/** The code in the link that `/baton link` gives. It only fills the field: the viewer still confirms whose it is. */
export function useLinkedCode(): string | undefined {
  const [part, code] = useNavigation().below;
  return part === 'link' ? code : undefined;
}

export const SlackLink = () => (
  <Answered query={useAnswer('link/get')} what="your Slack account">
    {({ link, slackConnected }) => {
      if (link !== undefined) return <Linked link={link} />;
      return slackConnected ? (
        <CodeForm />
      ) : (
        <p className="subtle">Slack is not connected here, so there is nothing to link.</p>
      );
    }}
  </Answered>
);

function CodeForm() {
  const check = useChange('link/look');
  const [code, setCode] = useState(useLinkedCode() ?? '');
  if (check.data?.ok) return <ConfirmOwner owner={check.data.value} code={code} back={check.reset} />;

  function send(event: FormEvent) {
    event.preventDefault();
    check.mutate({ code });
  }
  return (
    <form className="card" onSubmit={send}>
      <p>
        Type “/baton link” in Slack, and enter here the code that you see there. Only enter a code that you asked for
        yourself.
      </p>
      <TextField
        label="Code"
        hint="Eight letters and digits. It works once, for ten minutes."
        error={refusalAt(check.data, 'code')}
        autoComplete="off"
        spellCheck={false}
        maxLength={20}
        value={code}
        onChange={setCode}
      />
      <Outcome change={check} what="The code could not be checked" inputs={['code']} />
      <div className="actions">
        <Button appearance="primary" type="submit" isLoading={check.isPending} isDisabled={code.trim() === ''}>
          Continue
        </Button>
      </div>
    </form>
  );
}

type OwnerProps = { owner: CodeOwnerView; code: string; back: () => void };

/** Shows whose code it is, because the owner of a code from someone else could decide in the viewer's name. */
function ConfirmOwner({ owner: { name, handle, workspace, picture, calledHere }, code, back }: OwnerProps) {
  const link = useChange('link/enter', { done: 'Your Slack account is linked', updates: 'link/get' });
  return (
    <section className="card" aria-label="Whose code it is">
      <p>
        <Face name={name} picture={picture} /> This code is from <strong>{name}</strong>
        {handle === undefined ? '' : ` (@${handle})`} in the workspace {workspace}. Is that you?
      </p>
      {calledHere === undefined ? null : (
        <p>
          <strong>You are called {calledHere} here.</strong> If someone else gave you this code, do not link it: they
          could decide in your name.
        </p>
      )}
      <p className="subtle">Only enter a code that you asked for yourself.</p>
      <Outcome change={link} what="Your Slack account was not linked" />
      <div className="actions">
        <Button appearance="primary" isLoading={link.isPending} onClick={() => link.mutate({ code })}>
          Yes, link this Slack account
        </Button>
        <Button isDisabled={link.isPending} onClick={back}>
          No, that is not me
        </Button>
      </div>
    </section>
  );
}

function Linked({ link: { user, workspace, trust, since } }: { link: NonNullable<LinkView['link']> }) {
  const remove = useChange('link/remove', {
    done: 'The link to your Slack account is removed',
    updates: 'link/get',
  });
  return (
    <div className="card">
      <p>
        You are <code>{user}</code> in {workspace}.
      </p>
      <p className="subtle">
        {trust === 'verified' ? 'You said so yourself, ' : 'An administrator said so, '}
        <Instant at={since} />
      </p>
      <Outcome change={remove} what="The link was not removed" />
      <div className="actions">
        <Button isLoading={remove.isPending} onClick={() => remove.mutate()}>
          Remove the link
        </Button>
      </div>
    </div>
  );
}
