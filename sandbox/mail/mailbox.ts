import type { SandboxClock } from '../clock';
import type { Documents } from '../documents';

/** The channels through which the app sends email. */
type AppChannel = 'jira-notify' | 'mail-api';
/** The kinds of email that Jira and Confluence send on their own. */
type ProductChannel = (typeof PRODUCT_CHANNELS)[number];

export type Mail = {
  id: string;
  at: number;
  to: { accountId?: string; address: string; name?: string };
  from: string;
  fromName?: string;
  subject: string;
  text: string;
  html?: string;
  headers?: Readonly<Record<string, string>>;
  via: AppChannel | ProductChannel;
  isLost?: true;
};

const PRODUCT_CHANNELS = ['jira-mention', 'jira-comment', 'confluence-mention'] as const;
const isFromProduct = ({ via }: Mail): boolean => PRODUCT_CHANNELS.some((channel) => channel === via);
const hasArrived = ({ isLost }: Mail): boolean => isLost === undefined;

/** What makes an email service refuse every email. Only SendGrid can limit a key to some IP addresses. */
export type AccountTrouble = 'key-revoked' | 'plan-used' | 'ip-not-allowed';

export type Mailbox = {
  send(mail: Omit<Mail, 'id' | 'at' | 'isLost'>): void;
  /** While `lost` is set, email to this address is accepted as usual, but never arrives. */
  lose(change: { address: string; lost: boolean }): void;
  /** Applies to the site's account at every email service. `undefined` ends the trouble. */
  setAccountTrouble(trouble: AccountTrouble | undefined): void;
  accountTrouble(): AccountTrouble | undefined;
  /** Email that the app sent and that arrived, oldest first. */
  all(): Mail[];
  /** Like `all`, with the email that never arrived. */
  accepted(): Mail[];
  /** Email that Jira and Confluence send on their own, such as mention notifications. */
  ofProducts(): Mail[];
  reset(): void;
};

export function createMailbox({ documents, clock }: { documents: Documents; clock: SandboxClock }): Mailbox {
  const emails = documents.collection<Mail>('mail');
  const deadAddresses = documents.collection<true>('mail-dead-addresses');
  const account = documents.collection<AccountTrouble>('mail-account');
  const accepted = () => emails.all().filter((mail) => !isFromProduct(mail));
  return {
    send(mail) {
      const id = String(documents.next('mail'));
      emails.put(id, { id, at: clock.now(), ...mail, isLost: deadAddresses.get(mail.to.address.toLowerCase()) });
    },
    lose({ address, lost }) {
      if (lost) deadAddresses.put(address.toLowerCase(), true);
      else deadAddresses.delete(address.toLowerCase());
    },
    setAccountTrouble: (trouble) => void (trouble ? account.put('trouble', trouble) : account.delete('trouble')),
    accountTrouble: () => account.get('trouble'),
    all: () => accepted().filter(hasArrived),
    accepted,
    ofProducts: () => emails.all().filter(isFromProduct).filter(hasArrived),
    reset() {
      emails.clear();
      deadAddresses.clear();
      account.clear();
    },
  };
}
