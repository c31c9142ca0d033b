// It starts a download, and goes on to another page.
export default async function (page) {
    await page.goto('/');
    const begun = page.waitForEvent('download');
    await page.getByRole('link', { name: 'Report' }).click();
    await begun;
    await page.goto('/second');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
