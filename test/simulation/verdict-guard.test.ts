import { approveInARow } from './actions/outcomes';
import { approveOne, objectToOne, restartOld, spoilSilence } from './actions/series';
import { moveDecided } from './actions/spaces';
import { dropped, forgetting, tampered } from './defects';
import { testDefects } from './guarding';

const withoutRejections = (app: Readonly<Record<string, unknown>>) =>
  tampered(
    tampered(app, forgetting('"status":"rejected"', '"status":"cancelled"')),
    forgetting('"kind":"reject"', '"kind":"abstain"'),
  );

testDefects([
  {
    name: 'opens the gate by an approval that was rejected since',
    stressesSeries: true,
    often: [approveOne, restartOld, objectToOne],
    sign: /opens the gate \(.*Last word/,
    change: ({ approvalGate }) => withoutRejections({ approvalGate }),
  },
  {
    name: 'lets JQL find an approval that no longer holds',
    stressesSeries: true,
    often: [approveOne, restartOld, objectToOne],
    sign: /One verdict: .* the list of the property says/,
    change: { calls: dropped(/\/properties/, /"approved":\[\]/) },
  },
  {
    name: 'never writes "Approved" to its field',
    sign: /the field says .*, and the lozenge says Approved/,
    change: { calls: dropped(/\/app\/field\//, /"value":"Approved/) },
  },
  {
    name: 'takes the silence of a person who is away as consent',
    stressesSeries: true,
    often: [spoilSilence],
    sign: /Asked: .* who had too little time/,
    change: { calls: forgetting(/"from":\d+,"until":\d+/g, '"from":0,"until":1') },
  },
  {
    name: 'counts the role of one space in another',
    stressesSpaces: true,
    often: [approveInARow, moveDecided],
    sign: /opens the gate \(Current|places that came from another space/,
    change: { calls: forgetting(/"space":"(?=\d)/g, '"forgotten":"') },
  },
]);
