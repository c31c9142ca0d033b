// It is done on another page than the first of the site.
export default async function (page) {
    await page.goto('/orders');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
