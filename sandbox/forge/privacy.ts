import { z } from 'zod';
import type { Documents } from '../documents';
import { parseJson } from '../json';
import { toEmpty, toJson } from './answers';
import type { Manifest } from './manifest';

const account = z.strictObject({ accountId: z.string().min(1).max(128), updatedAt: z.iso.datetime() });
const report = z.strictObject({ accounts: z.array(account).min(1).max(90) });

export type Privacy = {
  /** Answers `POST /app/report-accounts`. */
  answer(body: string): Response;
  close(accountId: string): void;
  /** The accounts in each report so far. */
  reports(): readonly (readonly string[])[];
};

/** Atlassian's personal data reporting: https://developer.atlassian.com/platform/forge/user-privacy-guidelines/ */
export function createPrivacy({ manifest, documents }: { manifest: Manifest; documents: Documents }): Privacy {
  const closed = documents.collection<{ accountId: string; status: 'closed' }>('closed-account');
  const reports = documents.collection<readonly string[]>('personal-data-report');
  return {
    answer(body) {
      if (!manifest.scopes.includes('report:personal-data')) {
        return toJson(403, { message: 'The app lacks the scope report:personal-data.' });
      }
      const parsed = report.safeParse(parseJson(body));
      if (!parsed.success) return toJson(400, { message: z.prettifyError(parsed.error) });
      const ids = parsed.data.accounts.map(({ accountId }) => accountId);
      reports.put(String(documents.next('personal-data-report')), ids);
      const accounts = ids.flatMap((id) => closed.get(id) ?? []);
      return accounts.length === 0 ? toEmpty(204) : toJson(200, { accounts });
    },
    close: (accountId) => closed.put(accountId, { accountId, status: 'closed' }),
    reports: () => reports.all(),
  };
}
