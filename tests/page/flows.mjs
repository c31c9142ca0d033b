// A task that goes through all that the users' frontend does with its nodes, and says in the log what held.
import assert from 'node:assert/strict';

export default async function (page) {
    const region = (name) => page.getByRole('region', { name, exact: true });
    const press = (place, name) => place.getByRole('button', { name, exact: true }).first().click();
    const number = async (id) => Number(await page.locator(id).innerText());

    async function signIn(login, name) {
        await page.getByLabel('Email').fill(`${login}@example.com`);
        await page.getByLabel('Password').fill('secret');
        await press(page, 'Sign in');
        await page.getByRole('heading', { name: `Welcome, ${name}` }).waitFor();
    }
    const signOut = () => page.getByRole('link', { name: 'Sign out' }).click();

    // The stubs share no data, so a stall of the machine must not send the page on to the next one.
    await page.goto('/?limit=60000');
    await signIn('provider', 'Opera');
    await page.getByLabel('Name').fill('Night bus');
    await page.getByLabel('Plate').fill('AB-123');
    await page.getByLabel('Capacity').fill('3');
    await press(page, 'Add vehicle');
    const bus = page.getByRole('listitem').filter({ hasText: 'Night bus' });
    await press(bus.filter({ hasText: '(AB-123), 3 seats' }), 'Publish');
    await bus.getByRole('button', { name: 'Unpublish' }).waitFor();
    await signOut();
    console.log('held: provider');

    await signIn('user', 'User');
    await press(bus.filter({ hasText: 'by Opera Lines' }), 'Show seats');
    const seats = region('Seats').locator('.row button');
    for (const place of [0, 1]) {
        await seats.nth(place).click();
        await page.getByRole('button', { name: 'Reserve seat' }).click();
        await region('Your reservations').getByRole('listitem').nth(place).waitFor();
    }
    await press(region('Your reservations'), 'Cancel');
    await region('Your reservations').getByRole('listitem').nth(1).waitFor({ state: 'detached' });
    assert.deepEqual(await seats.evaluateAll((all) => all.map((seat) => seat.disabled)), [false, true, false]);
    await signOut();
    console.log('held: user');

    await signIn('admin', 'Admin');
    assert.equal(await number('#seats') - await number('#free'), 1);
    assert.equal(await number('#users'), await region('Accounts').getByRole('listitem').count());
    assert.equal(await region('Top providers').getByRole('img').getAttribute('aria-label'), '1, 0, 0');
    assert.equal(await region('Reservations by hour').locator('i').count(), 24);
    console.log('held: admin');

    await page.getByRole('link', { name: 'Live' }).click();
    assert.equal(await number('#made'), 2);
    const heartbeats = await number('#heartbeats');
    await page.locator('#heartbeats').filter({ hasNotText: new RegExp(`^${heartbeats}$`) }).waitFor();
    assert.ok(await number('#heartbeats') > heartbeats);
    // Only an event can tell the page of a reservation that somebody else makes.
    await fetch('http://127.0.0.1:8080/api/reservations', { method: 'POST', body: '{"seat": 1}' });
    await page.locator('#made').filter({ hasText: '3' }).waitFor();
    assert.match(await region('Processing time').getByRole('img').getAttribute('aria-label'), /^[\d.]+(, [\d.]+)+$/);
    console.log('held: live');
}
