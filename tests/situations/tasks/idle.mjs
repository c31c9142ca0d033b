// It waits until the network is idle.
export default async function (page) {
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.waitForLoadState('networkidle');
    await page.getByText('Done').waitFor();
}
