import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { Fragment } from 'react';
import type { SlackView } from '../../../../../src/app/contract';
import { openTab, useAnswer } from '../../api';
import { Answered } from '../../ui/feedback';
import { CopyField } from '../copy-field';
import { Mail } from '../mail/mail';
import { Behavior } from './behavior';
import { Credentials } from './credentials';
import styles from './slack.module.css';
import { Workspaces } from './workspaces';

type Props = { slack: SlackView };

export const Slack = () => (
  <Answered query={useAnswer('slack/get')} what="the Slack connection">
    {(slack) => <Settings slack={slack} />}
  </Answered>
);

/** During setup the sections are in the order of the steps; later the workspaces come first. */
function Settings({ slack }: Props) {
  const isSetUp = slack.connections.length > 0;
  return (
    <div className={styles.page}>
      <Warnings slack={slack} />
      {isSetUp ? <Workspaces slack={slack} /> : null}
      {isSetUp ? <Behavior slack={slack} /> : null}
      <SlackApp slack={slack} isOpen={!isSetUp} />
      <Credentials slack={slack} />
      {isSetUp ? null : <Workspaces slack={slack} />}
      <Mail />
    </div>
  );
}

const Warnings = ({ slack: { warnings } }: Props) =>
  warnings.length === 0 ? null : (
    <SectionMessage appearance="warning" title="Something needs your attention">
      <ul className={styles.warnings}>
        {warnings.map(({ about, text, remedy }) => (
          <li key={`${about} ${text}`}>
            <strong>{about}</strong>: {text} {remedy}
          </li>
        ))}
      </ul>
    </SectionMessage>
  );

/** How to create the Slack app of the site. */
const SlackApp = ({ slack: { manifest, scopes }, isOpen }: Props & { isOpen: boolean }) => (
  <section aria-labelledby="slack-app">
    <h2 id="slack-app">The Slack app</h2>
    <p className="subtle">Baton talks to Slack through an app of your own, so nobody else holds its tokens.</p>
    <details open={isOpen}>
      <summary>Make the app</summary>
      <ol className={styles.instructions}>
        <li>
          Slack’s page opens with everything filled in. Choose a workspace, then press Create.
          <div className="actions">
            <Button appearance="primary" onClick={() => openTab(manifest.createUrl)}>
              Create Slack app
            </Button>
          </div>
        </li>
        <li>
          Copy the client ID, the client secret and the signing secret from <strong>Basic Information</strong> into the
          fields below, and save them.
        </li>
        <li>
          Under <strong>Event Subscriptions</strong>, have Slack verify the request URL, and switch on{' '}
          <strong>Delayed Events</strong>, so that nothing is missed while Baton cannot be reached.
        </li>
        <li>
          For more workspaces than the one where you made the app: under <strong>Manage Distribution</strong>, activate
          public distribution. The app is not listed anywhere.
        </li>
      </ol>
    </details>
    <details>
      <summary>App manifest</summary>
      <p className="subtle">The same by hand: “Create an app”, “From a manifest”, then paste one of these.</p>
      <CopyField label="YAML" value={manifest.yaml} isMultiline />
      <CopyField label="JSON" value={manifest.json} isMultiline />
    </details>
    <details>
      <summary>What the app may do, and why</summary>
      <dl className={styles.scopes}>
        {scopes.map(({ scope, why }) => (
          <Fragment key={scope}>
            <dt>
              <code>{scope}</code>
            </dt>
            <dd>{why}</dd>
          </Fragment>
        ))}
      </dl>
    </details>
  </section>
);
