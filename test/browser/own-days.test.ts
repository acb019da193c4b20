import { expect, it } from 'vitest';
import { accountId } from '../../sandbox/world/world';
import { type Checkout, openCheckout } from '../support/checkout';
import { LOS_ANGELES, officeHoursIn, spreadWorld } from '../support/spread-team';
import { accepted } from '../support/story';
import { activate, pickInMenu } from './keys';
import { addressOf, pageForEach } from './page';

let checkout: Checkout;
const opened = pageForEach({
  async open() {
    checkout = await openCheckout({ port: 0, world: spreadWorld });
    return checkout.sandbox;
  },
});

async function openFrom(timezoneId: string, by: string, route: string): Promise<void> {
  const { page, sandbox } = opened;
  await page.goto('about:blank');
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setTimezoneOverride', { timezoneId });
  await page.goto(`${addressOf('my-approvals', sandbox, by)}#/${route}`);
}

const rowOf = (name: string) => opened.page.getByRole('listitem', { name });
const tomsAbsences = async () => accepted(await checkout.call('tom', 'delegations/list'));

it('lets a lead in Berlin set a member in Los Angeles as away until his own Wednesday', async () => {
  const { page } = opened;
  await openFrom('Europe/Berlin', 'ada', `pools/${checkout.pool}`);

  await pickInMenu(page, 'Tom Okafor', 'Set as away');
  await page.getByLabel('First day back').fill('2026-10-14');
  await activate(page, 'Set as away');

  await rowOf('Tom Okafor').getByText('Away, back Wed, Oct 14').waitFor();
  expect(await tomsAbsences()).toMatchObject([{ until: Date.parse('2026-10-14T00:00-07:00') }]);
});

it('shows a person their own days in another zone, and moves nothing when they save unchanged', async () => {
  const { page } = opened;
  const days = { firstDay: '2026-10-20', lastDay: '2026-10-22', definitions: 'all', to: [] };
  const saved = accepted(await checkout.call('tom', 'delegations/save', days));
  await openFrom('Asia/Tokyo', 'tom', 'settings');

  await page.getByText(/Tue, Oct 20.* through Thu, Oct 22/).waitFor();
  await page.getByRole('list', { name: 'Your absences' }).getByRole('button', { name: 'Edit' }).click();
  expect(await page.getByLabel('Last day').inputValue()).toBe('2026-10-22');
  await page.getByRole('form', { name: 'Absence' }).getByRole('button', { name: 'Save' }).click();
  await page.getByRole('form', { name: 'Absence' }).waitFor({ state: 'detached' });

  expect(await tomsAbsences()).toEqual(saved);
});

it('says when each member is back, and leaves out hours that no member keeps', async () => {
  const { page } = opened;
  const zones = {
    tom: LOS_ANGELES,
    ines: 'Asia/Tokyo',
    sam: 'Europe/Berlin',
    priya: 'Europe/Berlin',
    lena: 'Asia/Tokyo',
  };
  const people = Object.entries(zones).map(([name, zone]) => ({ id: accountId(name), hours: officeHoursIn(zone) }));
  accepted(await checkout.editPool({ people, hours: officeHoursIn('America/New_York') }));
  await openFrom('Europe/Berlin', 'ada', `pools/${checkout.pool}`);

  await rowOf('Tom Okafor')
    .getByText(/Off until .*6:00.PM/)
    .waitFor();
  await rowOf('Ines Moreau')
    .getByText(/Off until Oct 13.*2:00.AM/)
    .waitFor();
  await page.getByText('Everyone has their own hours').waitFor();
  expect(await page.getByText(/New.York/).count()).toBe(0);
});
