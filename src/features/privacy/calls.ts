import { answered } from '../../base/shared/answer';
import { call } from '../call';
import type { PersonalDataView } from './contract';

export const createPrivacyCalls = (view: () => Promise<PersonalDataView>) => ({
  'privacy/report': call({ access: 'admin', run: async () => answered(await view()) }),
});
