// It starts a download, and goes on with its work.
export default async function (page) {
    await page.goto('/');
    await page.getByRole('link', { name: 'Report' }).click();
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
