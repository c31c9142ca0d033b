// Two steps with 3 s between them, as in a checkout with much to type.
export default async function (page) {
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Step').waitFor();
    await page.waitForTimeout(3000);
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
