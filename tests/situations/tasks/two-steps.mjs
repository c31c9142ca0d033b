// Two clicks, each with a result of its own.
export default async function (page) {
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Step').waitFor();
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
