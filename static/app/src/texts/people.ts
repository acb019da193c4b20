export const peopleTexts = {
  unknown: 'Unknown person',
  former: 'Former user',
  typeName: 'Type a name',
  typeNameOrAddress: 'Type a name or an email address',
  searchFailed: 'Couldn’t search for people. Try again in a moment.',
  typeForOthers: 'Type a name to find someone else.',
  searching: 'Searching…',
  noMatch: 'No one by that name',
  noAddresses: 'This field takes only people with an account. Try their name.',
  emailTo: (address: string) => `Email to ${address}`,
  addressHint: 'Someone without an account can be asked by email.',
};
