// It reloads to see the result, as tests of a saved form do.
export default async function (page) {
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Saved').waitFor();
    await page.reload();
    await page.getByText('Done').waitFor();
}
