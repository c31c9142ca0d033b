// A task that signs in. In the first run, the browser stands still until the page has given up on its login.
import { existsSync, writeFileSync } from 'node:fs';

const STALL = 2000;

export default async function (page) {
    if (!existsSync('stalled')) {
        writeFileSync('stalled', '');
        const session = await page.context().browser().newBrowserCDPSession();
        await page.route('**/api/auth/login', async () => {
            const { processInfo } = await session.send('SystemInfo.getProcessInfo');
            const group = -processInfo.find(({ type }) => type === 'browser').id;
            process.kill(group, 'SIGSTOP');
            setTimeout(() => process.kill(group, 'SIGCONT'), STALL);
        });
    }
    await page.goto('/?flaw=one-address');
    await page.getByLabel('Email').fill('user@example.com');
    await page.getByLabel('Password').fill('secret');
    await page.getByRole('button', { name: 'Sign in' }).click();
}
