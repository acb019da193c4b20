import Button from '@atlaskit/button/new';
import type { ReactElement } from 'react';
import type { ApiScope, TokenView } from '../../../../../src/app/contract';
import { DAY_MS } from '../../../../../src/base/shared/durations';
import { usePeople } from '../../people/people';
import { automationTexts } from '../../texts/automation';
import { formatDate } from '../../ui/dates';
import { Status } from '../../ui/status';
import { Table } from '../../ui/table';

type Props = { tokens: readonly TokenView<ApiScope>[]; now: number; revoke: (token: TokenView) => void };

const WARNING_DAYS = 14;
const texts = automationTexts.tokens;

export function TokenTable({ tokens, now, revoke }: Props): ReactElement {
  const people = usePeople(tokens.map(({ createdBy }) => createdBy));
  return (
    <Table
      rows={tokens}
      keyOf={({ id }) => id}
      columns={[
        {
          title: texts.columns.name,
          cell: ({ name, isStopped }) => (
            <div>
              <strong>{name}</strong>
              {isStopped ? (
                <div>
                  <Status tone="bad" label={texts.stopped} />
                  <div className="subtle">{texts.stoppedHint}</div>
                </div>
              ) : null}
            </div>
          ),
        },
        {
          title: texts.columns.scopes,
          cell: ({ scopes }) => (
            <div>
              {scopes.map((each) => (
                <div key={each}>{automationTexts.scopes[each]}</div>
              ))}
            </div>
          ),
        },
        {
          title: texts.columns.created,
          cell: ({ createdAt, createdBy, isOrphaned }) => (
            <div>
              {texts.age(Math.floor((now - createdAt) / DAY_MS))}
              <div className="subtle">{texts.creator(people.nameOf(createdBy))}</div>
              {isOrphaned ? <Status tone="warning" label={texts.orphaned} /> : null}
            </div>
          ),
        },
        { title: texts.columns.expires, cell: ({ expiresAt }) => <Expiry at={expiresAt} now={now} /> },
        {
          title: texts.columns.actions,
          short: '',
          isTitleHidden: true,
          cell: (token) => (
            <Button
              spacing="compact"
              aria-label={automationTexts.revoke.label(token.name)}
              onClick={() => revoke(token)}
            >
              {automationTexts.revoke.button}
            </Button>
          ),
        },
      ]}
    />
  );
}

function Expiry({ at, now }: { at: number; now: number }): ReactElement {
  const days = Math.ceil((at - now) / DAY_MS);
  const label = days > 0 ? texts.expiresIn(days) : texts.expired;
  return (
    <div>
      {days > WARNING_DAYS ? label : <Status tone={days > 0 ? 'warning' : 'bad'} label={label} />}
      <div className="subtle">{formatDate(at)}</div>
    </div>
  );
}
